import type { INestApplication, VersioningOptions } from '@nestjs/common';
import {
  HOST_METADATA,
  METHOD_METADATA,
  PATH_METADATA,
  ROUTE_ARGS_METADATA,
  VERSION_METADATA,
} from '@nestjs/common/constants.js';
import { RouteParamtypes } from '@nestjs/common/enums/route-paramtypes.enum.js';
import { type AbstractHttpAdapter, ApplicationConfig, MetadataScanner, ModulesContainer } from '@nestjs/core';
import { methodOf, rememberMethod } from '../../core/inbox/inbound-message.js';

/** Tells in advance whether Nest would pass a request with a route's path on to the next route. */
export interface RouteFilter {
  /** The method has a `@Next()` parameter, so it may pass on any request. */
  readonly takesNext?: boolean;
  acceptsHost(request: object): boolean;
  acceptsVersion(request: object): boolean;
}

type Handler = (request: object, response: unknown, next: () => unknown) => unknown;
type Version = Parameters<AbstractHttpAdapter['applyVersionFilter']>[1];
type Controller = { readonly prototype: Record<string, object> };

/** The private members of Nest's application that lead to its host filter. */
interface RoutesResolver {
  readonly routerExplorer?: { applyHostFilter?(host: unknown, handler: Handler): Handler };
}

/** Runs Nest's own host and version filters without the handler that is behind them. Create it before the routes. */
export class RouteFilters {
  private readonly controllers = new Map<unknown, Controller[]>();
  private readonly takingNext = new Set<unknown>();

  constructor(
    private readonly app: INestApplication,
    private readonly adapter: AbstractHttpAdapter,
  ) {
    for (const { controllers } of app.get(ModulesContainer).values()) {
      for (const controller of controllers.keys()) if (typeof controller === 'function') this.remember(controller);
    }
  }

  /** @returns undefined if the handler is not that of a controller's route. */
  of(handler: object, path: unknown): RouteFilter | undefined {
    if (!Reflect.hasMetadata(METHOD_METADATA, handler)) return undefined;
    const controllers = this.controllersOf(handler, String(path));
    const versioning = this.app.get(ApplicationConfig).getVersioning();
    const hosts = controllers.map((controller) => this.hostFilter(controller));
    const versions = controllers.map((controller) => this.versionFilter(handler, controller, versioning));
    return {
      takesNext: this.takingNext.has(methodOf(handler)),
      acceptsHost: (request) => hosts.some((filter) => passes(filter, request)),
      acceptsVersion: (request) => versions.some((filter) => passes(filter, request)),
    };
  }

  /** A handler has the metadata of its method, but not that of its class, so the method is marked. */
  private remember(controller: Controller): void {
    for (const name of new MetadataScanner().getAllMethodNames(controller.prototype)) {
      const method = controller.prototype[name];
      if (method === undefined || !Reflect.hasMetadata(METHOD_METADATA, method)) continue;
      if (methodOf(method) === method) rememberMethod(method);
      this.controllers.set(methodOf(method), [...(this.controllers.get(methodOf(method)) ?? []), controller]);
      if (takesNext(controller, name)) this.takingNext.add(methodOf(method));
    }
  }

  /** Several controllers can inherit a method. Those with the longest path that the route's path contains are chosen. */
  private controllersOf(handler: object, path: string): readonly object[] {
    const candidates = this.controllers.get(methodOf(handler)) ?? [{}];
    const lengths = candidates.map((controller) => {
      const paths: string[] = [Reflect.getMetadata(PATH_METADATA, controller) ?? []].flat();
      const segments = paths.map((one) => `/${one}/`.replace(/\/+/g, '/'));
      return Math.max(0, ...segments.filter((one) => `${path}/`.includes(one)).map(({ length }) => length));
    });
    return candidates.filter((_, index) => lengths[index] === Math.max(...lengths));
  }

  private hostFilter(controller: object): Handler {
    const resolver: RoutesResolver | undefined = Reflect.get(this.app, 'routesResolver');
    const host: unknown = Reflect.getMetadata(HOST_METADATA, controller);
    return resolver?.routerExplorer?.applyHostFilter?.(host, accept) ?? accept;
  }

  private versionFilter(handler: object, controller: object, versioning: VersioningOptions | undefined): Handler {
    const version: Version | undefined =
      Reflect.getMetadata(VERSION_METADATA, handler) ||
      (Reflect.getMetadata(VERSION_METADATA, controller) ?? versioning?.defaultVersion);
    return versioning && version ? this.adapter.applyVersionFilter(accept, version, versioning) : accept;
  }
}

export function takesNext(controller: object, name: string): boolean {
  const parameters = Object.keys(Reflect.getMetadata(ROUTE_ARGS_METADATA, controller, name) ?? {});
  return parameters.some((key) => key.startsWith(`${RouteParamtypes.NEXT}:`));
}

const accept: Handler = () => true;

function passes(filter: Handler, request: object): boolean {
  try {
    // The host filter writes to the request.
    return filter(Object.create(request), undefined, () => false) === true;
  } catch {
    return false; // A version extractor may need middleware that has not run yet.
  }
}
