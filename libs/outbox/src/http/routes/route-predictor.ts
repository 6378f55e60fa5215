import type { RouteFilter, RouteFilters } from './route-filters.js';

/** Middleware, a mounted router or the function of a route. */
export interface Handle {
  readonly name: string;
  readonly length: number;
  /** The layers of a mounted router. */
  readonly stack?: Layer[];
}

/** An entry of a router. NodeAdapter sets only `handler`, and Express the other members. */
export interface Layer {
  readonly handler?: Handle;
  readonly handle?: Handle;
  readonly name?: string;
  readonly route?: { readonly stack: Layer[] };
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

/** Predicts which route a router will choose, because a body is parsed before the request reaches its route. */
export abstract class RoutePredictor {
  abstract readonly stack: Layer[];

  constructor(private readonly filters: RouteFilters) {}

  /** The inbox routes with the request's method and path, whatever their host and version. */
  abstract inboxRoutesAt(request: RoutedRequest): Endpoint[];

  /** All routes with the request's method and path, in the order in which the router tries them. */
  protected abstract routesAt(request: RoutedRequest): Endpoint[];

  protected abstract noteLast(endpoint: Endpoint): void;

  /** Records the route that was registered last. Instrumentation may have replaced the handler in its layer. */
  addLast(handler: object, path: unknown, limit: number | undefined): Endpoint | undefined {
    const filter = this.filters.of(handler, path) ?? (limit === undefined ? undefined : UNFILTERED);
    if (filter === undefined) return undefined;
    const endpoint = { ...filter, limit };
    this.noteLast(endpoint);
    return endpoint;
  }

  /**
   * An ordinary route with `@Next()` counts as middleware. If no route has the request's version, middleware may still
   * set it, so an inbox route is assumed.
   */
  predict(request: RoutedRequest): Endpoint | undefined {
    const endpoints = this.routesAt(request);
    const onHost = endpoints.filter((one) => (one.limit !== undefined || !one.takesNext) && one.acceptsHost(request));
    if (onHost.length === 1) return onHost[0];
    return onHost.find((one) => one.acceptsVersion(request)) ?? onHost.find(({ limit }) => limit !== undefined);
  }

  /** Outside controllers, only a route whose function takes just a request and a response is known not to pass the request on. */
  protected ordinaryEndpoint(handle: Handle, path: unknown): Endpoint | undefined {
    return this.filters.of(handle, path) ?? (handle.length === 2 ? UNFILTERED : undefined);
  }
}
