import type { RouteFilter, RouteFilters } from './route-filters.js';

interface Handle {
  readonly length: number;
  /** The layers of a mounted router. */
  readonly stack?: Layer[];
}

/** An entry of Express's router: middleware, a mounted router or a route. */
export interface Layer {
  readonly name: string;
  readonly handle: Handle;
  readonly route?: {
    readonly path: unknown;
    readonly methods: Readonly<Record<string, boolean | undefined>>;
    readonly stack: (Layer & { readonly method?: string })[];
  };
  /** The part of the path that matched last, in the versions whose `match` returns a boolean. */
  readonly path?: string;
  match(path: string): boolean | { readonly path: string } | undefined;
}

export interface RoutedRequest {
  readonly method?: string | undefined;
  readonly path: string;
}

/** A route that responds to the requests that it accepts, unlike middleware. */
export interface Endpoint extends RouteFilter {
  /** The limit of the body. Only an inbox route has one. */
  readonly limit?: number | undefined;
}

const UNFILTERED: Endpoint = { acceptsHost: () => true, acceptsVersion: () => true };

/** Predicts which route Express will choose, because a body is parsed before the request reaches its route. */
export class RoutePredictor {
  private readonly endpoints = new WeakMap<Layer, Endpoint | undefined>();
  private readonly inboxLayers: Layer[] = [];

  constructor(
    private readonly stack: readonly Layer[],
    private readonly filters: RouteFilters,
  ) {}

  /** Records the route that was registered last. Instrumentation may have replaced the handler in its layer. */
  addLast(handler: object, path: unknown, limit: number | undefined): Endpoint | undefined {
    const layer = this.stack.at(-1);
    const filter = this.filters.of(handler, path) ?? (limit === undefined ? undefined : UNFILTERED);
    if (layer === undefined || filter === undefined) return undefined;
    const endpoint = { ...filter, limit };
    this.endpoints.set(layer, endpoint);
    if (limit !== undefined) this.inboxLayers.push(layer);
    return endpoint;
  }

  /** The inbox routes with the request's method and path, whatever their host and version. */
  inboxRoutesAt(request: RoutedRequest): Endpoint[] {
    return this.endpointsAt(this.inboxLayers, methodNameOf(request), request.path);
  }

  /**
   * An ordinary route with `@Next()` counts as middleware. If no route has the request's version, middleware may still
   * set it, so an inbox route is assumed.
   */
  predict(request: RoutedRequest): Endpoint | undefined {
    const endpoints = this.endpointsAt(this.stack, methodNameOf(request), request.path);
    const onHost = endpoints.filter((one) => (one.limit !== undefined || !one.takesNext) && one.acceptsHost(request));
    if (onHost.length === 1) return onHost[0];
    return onHost.find((one) => one.acceptsVersion(request)) ?? onHost.find(({ limit }) => limit !== undefined);
  }

  private endpointsAt(layers: readonly Layer[], method: string, path: string): Endpoint[] {
    return layers.flatMap((layer) => {
      const matched = hasMethod(layer, method) ? matchedPart(layer, path) : undefined;
      if (matched === undefined) return [];
      const mounted = layer.handle.stack;
      if (mounted === undefined) return this.endpointOf(layer, method) ?? [];
      return this.endpointsAt(mounted, method, path.slice(matched.replace(/\/$/, '').length) || '/');
    });
  }

  /** Outside controllers, only a route whose function takes just a request and a response is known not to pass the request on. */
  private endpointOf(layer: Layer, method: string): Endpoint | undefined {
    const { route } = layer;
    const last = route?.stack.filter((one) => (one.method ?? method) === method).at(-1) ?? route?.stack.at(-1);
    const handle = last?.handle;
    if (handle === undefined) return undefined;
    if (!this.endpoints.has(layer)) this.endpoints.set(layer, this.filters.of(handle, route?.path));
    return this.endpoints.get(layer) ?? (handle.length === 2 ? UNFILTERED : undefined);
  }
}

function methodNameOf({ method = '' }: RoutedRequest): string {
  return method.toLowerCase();
}

function hasMethod({ route }: Layer, method: string): boolean {
  if (route === undefined) return true;
  return Boolean(route.methods._all || route.methods[method] || (method === 'head' && route.methods.get));
}

function matchedPart(layer: Layer, path: string): string | undefined {
  try {
    const match = layer.match(path);
    if (!match) return undefined;
    return match === true ? (layer.path ?? '') : match.path;
  } catch {
    return undefined; // A parameter cannot be decoded, which Express reports when it reaches the layer.
  }
}
