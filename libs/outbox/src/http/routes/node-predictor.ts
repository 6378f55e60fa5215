import { ConfigurationError } from '../../core/support/errors.js';
import { wrapMethod } from '../../core/support/wrap-method.js';
import type { RouteFilters } from './route-filters.js';
import { type Endpoint, type Handle, type Layer, type RoutedRequest, RoutePredictor } from './route-predictor.js';

interface Route {
  readonly method: string | null;
  readonly path: string;
  /** The router's wrapper of the registered function. */
  readonly handler: object;
}

interface RouteTable {
  readonly routes?: readonly Route[];
  add(method: Route['method'], path: string, handler: object): void;
  /** The handlers of the most specific path. */
  lookup(method: string, path: string): { readonly handlers: readonly object[]; readonly seqs: number[] } | null;
  /** The routes that get the request if those handlers pass it on. */
  lookupRest(method: string, path: string, seqs: number[]): readonly Pick<Route, 'handler'>[];
}

/** Middleware, or a table of the routes that were added between two pieces of middleware. */
interface NodeLayer extends Layer {
  readonly table?: RouteTable;
}

/** The router of `@nestjs/platform-node`. */
export interface NodeRouter {
  readonly stack: NodeLayer[];
  readonly routeTableOptions?: object;
  route(method: Route['method'], path: string, handler: Handle): unknown;
}

/** NodeAdapter runs middleware as Express does, but tries the most specific route first. */
export class NodePredictor extends RoutePredictor {
  readonly stack: NodeLayer[];
  private readonly endpoints = new WeakMap<object, Endpoint | undefined>();
  /** Has only the inbox routes, so that any other request costs one lookup. */
  private inboxTable: RouteTable | undefined;

  constructor(
    private readonly router: NodeRouter,
    filters: RouteFilters,
  ) {
    super(filters);
    this.stack = router.stack;
    wrapMethod(router, 'route', (route, self, args) => {
      const result = route.apply(self, args);
      const { path, handler } = this.lastRoute();
      this.endpoints.set(handler, this.ordinaryEndpoint(args[2] as Handle, path)); // as NodeRouter declares it
      return result;
    });
  }

  inboxRoutesAt(request: RoutedRequest): Endpoint[] {
    return this.endpointsIn(this.inboxTable, request);
  }

  protected routesAt(request: RoutedRequest): Endpoint[] {
    return this.stack.flatMap(({ table }) => this.endpointsIn(table, request));
  }

  protected noteLast(endpoint: Endpoint): void {
    const { method, path, handler } = this.lastRoute();
    this.endpoints.set(handler, endpoint);
    if (endpoint.limit === undefined) return;
    const { constructor: Table } = Object(this.stack.at(-1)?.table);
    this.inboxTable ??= new Table(this.router.routeTableOptions);
    this.inboxTable?.add(method, path, handler);
  }

  private lastRoute(): Route {
    const route = this.stack.at(-1)?.table?.routes?.at(-1);
    if (route !== undefined) return route;
    throw new ConfigurationError(
      'enableInboxRoutes() does not support this version of @nestjs/platform-node. Install the last one that worked.',
    );
  }

  private endpointsIn(table: RouteTable | undefined, request: RoutedRequest): Endpoint[] {
    const { method = '', path } = request;
    try {
      const match = table?.lookup(method, path);
      if (!table || !match) return [];
      const rest = table.lookupRest(method, path, match.seqs).map(({ handler }) => handler);
      return [...match.handlers, ...rest].flatMap((handler) => this.endpoints.get(handler) ?? []);
    } catch (error) {
      if (error instanceof URIError) return []; // The router reports it when it reaches the table.
      throw error;
    }
  }
}
