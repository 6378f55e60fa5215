import { Logger, RequestMethod, VERSION_NEUTRAL, VersioningType } from '@nestjs/common';
import {
  EXCEPTION_FILTERS_METADATA,
  HOST_METADATA,
  METHOD_METADATA,
  MODULE_PATH,
  PATH_METADATA,
  VERSION_METADATA,
} from '@nestjs/common/constants.js';
import { type ApplicationConfig, type HttpAdapterHost, MetadataScanner, type ModulesContainer } from '@nestjs/core';
import { RoutePathFactory } from '@nestjs/core/router/route-path-factory.js';
import { type HandlerMethod, methodsOf } from '../../core/inbox/discovery/handler-method.js';
import type { RegisteredHandler } from '../../core/inbox/discovery/inbox-handlers.js';
import { quoteTypes } from '../../core/inbox/discovery/lost-declarations.js';
import { takesNext } from './route-filters.js';

/** One path, host and version under which Nest registers a method. Without a host or a version, it accepts any. */
interface Address {
  readonly method: HandlerMethod;
  readonly verb: RequestMethod;
  readonly path: string;
  readonly host: string | undefined;
  readonly version: unknown;
}

interface Application {
  readonly modules: ModulesContainer;
  readonly config: ApplicationConfig;
  readonly host: HttpAdapterHost;
}

const PARAMETER = /^:\w+$/;
const WILDCARD = /^(\*\w*|\{\*\w+\}|\(\.\*\))$/;

/**
 * Logs an error for each inbox route whose requests all go to other controller methods. Express takes the first route that
 * matches. Fastify takes the most specific one, and itself refuses two that are the same.
 */
export function reportHiddenRoutes(handlers: readonly RegisteredHandler[], application: Application): void {
  const { httpAdapter } = application.host;
  const routes = handlers.filter(({ method }) => method.isRoute);
  if (routes.length === 0 || httpAdapter?.getType() !== 'express') return;
  const isCaseSensitive: boolean = httpAdapter.getInstance().enabled?.('case sensitive routing');
  const addresses = addressesOf(application).map((one) =>
    isCaseSensitive ? one : { ...one, path: one.path.toLowerCase() },
  );
  // Nest 12 can register specific routes first. Then only an equal route is certain to hide another.
  const isSorted = application.config.getRouteResolutionStrategy?.() === 'specificity';
  const rivalOf = (address: Address): Address | undefined =>
    addresses
      .slice(0, addresses.indexOf(address))
      .find((earlier) => covers(earlier, address) && (!isSorted || covers(address, earlier)));

  for (const { method, handler } of routes) {
    const own = addresses.filter(
      (one) => one.method.controller === method.controller && one.method.name === method.name,
    );
    const rivals = own.map(rivalOf);
    const [rival] = rivals;
    if (rival === undefined || rivals.includes(undefined)) continue;
    const advice =
      rival.method.isGuarded || own.some((address) => covers(address, rival))
        ? 'Handle the events of both in one method with @Inbox, or give them paths that do not overlap and have the sender use both.'
        : `Declare ${method.where} first. If they are in different controllers, register ${method.controller.name} first.`;
    new Logger('Inbox').error(
      `${method.where} will not get ${quoteTypes(handler.types)}, because Express gives its requests to ${rival.method.where} (${RequestMethod[rival.verb]} ${rival.path}). ${advice}`,
    );
  }
}

/** In the order of their registration. A method that may pass its requests on is left out. */
function addressesOf({ modules, config }: Application): Address[] {
  const scanner = new MetadataScanner();
  return [...modules.values()].flatMap(({ controllers, metatype }) => {
    const modulePath: string | undefined =
      Reflect.getMetadata(MODULE_PATH + modules.applicationId, metatype) ?? Reflect.getMetadata(MODULE_PATH, metatype);
    return [...controllers.values()].flatMap(({ metatype: controller }) => {
      const routes = methodsOf(controller, scanner).filter((method) => method.isRoute && !mayPassOn(method));
      return listed<string>(PATH_METADATA, Object(controller)).flatMap((ctrlPath) =>
        routes.flatMap((method) => addressesOfMethod(method, { modulePath, ctrlPath }, config)),
      );
    });
  });
}

/** Besides `@Next()`, there are `request.next()` and a filter's `getNext()`, which only the source reveals. */
function mayPassOn({ controller, name, method, isGuarded }: HandlerMethod): boolean {
  if (takesNext(controller, name)) return true;
  if (isGuarded) return false;
  const filters = [controller, method].flatMap((target) => listed<object>(EXCEPTION_FILTERS_METADATA, target));
  const functions = [method, ...filters.map((filter) => (Object(filter).prototype ?? filter)?.catch)];
  return functions.some((one) => /\.(next|getNext)\b/.test(String(one)));
}

function addressesOfMethod(
  method: HandlerMethod,
  prefixes: { readonly modulePath: string | undefined; readonly ctrlPath: string | undefined },
  config: ApplicationConfig,
): Address[] {
  const verb: RequestMethod = Reflect.getMetadata(METHOD_METADATA, method.method);
  const versioningOptions = config.getVersioning();
  const methodVersion: string | string[] | undefined =
    Reflect.getMetadata(VERSION_METADATA, method.method) ||
    (Reflect.getMetadata(VERSION_METADATA, method.controller) ?? versioningOptions?.defaultVersion);
  const route = { ...prefixes, globalPrefix: config.getGlobalPrefix(), methodVersion, versioningOptions };
  const isFiltered = versioningOptions && versioningOptions.type !== VersioningType.URI;
  const versions = isFiltered && !Object.is(methodVersion, VERSION_NEUTRAL) ? [methodVersion].flat() : [undefined];
  const hosts = listed<string | RegExp>(HOST_METADATA, method.controller).map((host) => host?.toString());
  return listed<string>(PATH_METADATA, method.method)
    .flatMap((methodPath) => new RoutePathFactory(config).create({ ...route, methodPath }, verb))
    .flatMap((path) => hosts.flatMap((host) => versions.map((version) => ({ method, verb, path, host, version }))));
}

function listed<Value>(key: string, target: object): (Value | undefined)[] {
  return [Reflect.getMetadata(key, target)].flat();
}

/** Whether `one` certainly matches every request that `other` matches. */
function covers(one: Address, other: Address): boolean {
  return (
    (one.verb === other.verb || one.verb === RequestMethod.ALL) &&
    (one.host === undefined || one.host === other.host) &&
    (one.version === undefined || one.version === other.version) &&
    coversSegments(one.path.split('/'), other.path.split('/'))
  );
}

function coversSegments([first, ...rest]: readonly string[], [other, ...others]: readonly string[]): boolean {
  if (first === undefined || other === undefined) return first === other;
  if (rest.length === 0 && WILDCARD.test(first) && other !== '') return true;
  return (first === other || (PARAMETER.test(first) && /^:?[\w.-]+$/.test(other))) && coversSegments(rest, others);
}
