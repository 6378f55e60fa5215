import type { RouteFilters } from './route-filters.js';
import { type Endpoint, type Handle, type Layer, type RoutedRequest, RoutePredictor } from './route-predictor.js';

/** An entry of Express's router: middleware, a mounted router or a route. */
interface ExpressLayer extends Layer {
  readonly handle: Handle & { readonly stack?: ExpressLayer[] };
  readonly route?: {
    readonly path: unknown;
    readonly methods: Readonly<Record<string, boolean | undefined>>;
    readonly stack: (ExpressLayer & { readonly method?: string })[];
  };
  /** The part of the path that matched last, in the versions whose `match` returns a boolean. */
  readonly path?: string;
  match(path: string): boolean | { readonly path: string } | undefined;
}

interface Router {
  readonly stack: ExpressLayer[];
}

export interface ExpressApplication {
  /** The router in Express 4, where reading `router` throws. It exists once middleware has been added. */
  readonly _router?: Router;
  readonly router: Router;
}

/** Express tries its routes in the order of their registration. */
export class ExpressPredictor extends RoutePredictor {
  readonly stack: ExpressLayer[];
  private readonly endpoints = new WeakMap<ExpressLayer, Endpoint | undefined>();
  private readonly inboxLayers: ExpressLayer[] = [];

  constructor(express: ExpressApplication, filters: RouteFilters) {
    super(filters);
    this.stack = (express._router ?? express.router).stack;
  }

  inboxRoutesAt(request: RoutedRequest): Endpoint[] {
    return this.endpointsAt(this.inboxLayers, methodNameOf(request), request.path);
  }

  protected routesAt(request: RoutedRequest): Endpoint[] {
    return this.endpointsAt(this.stack, methodNameOf(request), request.path);
  }

  protected noteLast(endpoint: Endpoint): void {
    const layer = this.stack.at(-1) as ExpressLayer; // the route that was just added
    this.endpoints.set(layer, endpoint);
    if (endpoint.limit !== undefined) this.inboxLayers.push(layer);
  }

  private endpointsAt(layers: readonly ExpressLayer[], method: string, path: string): Endpoint[] {
    return layers.flatMap((layer) => {
      const matched = hasMethod(layer, method) ? matchedPart(layer, path) : undefined;
      if (matched === undefined) return [];
      const mounted = layer.handle.stack;
      if (mounted === undefined) return this.endpointOf(layer, method) ?? [];
      return this.endpointsAt(mounted, method, path.slice(matched.replace(/\/$/, '').length) || '/');
    });
  }

  private endpointOf(layer: ExpressLayer, method: string): Endpoint | undefined {
    const { route } = layer;
    const last = route?.stack.filter((one) => (one.method ?? method) === method).at(-1) ?? route?.stack.at(-1);
    const handle = last?.handle;
    if (handle === undefined) return undefined;
    if (!this.endpoints.has(layer)) this.endpoints.set(layer, this.ordinaryEndpoint(handle, route?.path));
    return this.endpoints.get(layer);
  }
}

function methodNameOf({ method = '' }: RoutedRequest): string {
  return method.toLowerCase();
}

function hasMethod({ route }: ExpressLayer, method: string): boolean {
  if (route === undefined) return true;
  return Boolean(route.methods._all || route.methods[method] || (method === 'head' && route.methods.get));
}

function matchedPart(layer: ExpressLayer, path: string): string | undefined {
  try {
    const match = layer.match(path);
    if (!match) return undefined;
    return match === true ? (layer.path ?? '') : match.path;
  } catch {
    return undefined; // A parameter cannot be decoded, which Express reports when it reaches the layer.
  }
}
