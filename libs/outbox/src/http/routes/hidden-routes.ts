import { RequestMethod, VERSION_NEUTRAL, VersioningType } from '@nestjs/common';
import {
  EXCEPTION_FILTERS_METADATA,
  HOST_METADATA,
  METHOD_METADATA,
  MODULE_PATH,
  PATH_METADATA,
  VERSION_METADATA,
} from '@nestjs/common/constants.js';
import { RouteParamtypes } from '@nestjs/common/enums/route-paramtypes.enum.js';
import { type ApplicationConfig, type HttpAdapterHost, MetadataScanner, type ModulesContainer } from '@nestjs/core';
import { RoutePathFactory } from '@nestjs/core/router/route-path-factory.js';
import { handledTypesOf } from '../../core/inbox/discovery/handler-check.js';
import { type HandlerMethod, methodsOf } from '../../core/inbox/discovery/handler-method.js';
import { quoteTypes } from '../../core/inbox/discovery/lost-declarations.js';
import { parameterEntriesOf } from '../../core/inbox/nest/parameter.decorators.js';
import { ConfigurationError } from '../../core/support/errors.js';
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

const ONE_METHOD =
  "Handle the events of both in one method: give it the parameter @InboxEvent(A, B) event: A | B, and branch with instanceof. With a source, write @Inbox('name', { source, events: ['a', 'b'] }), and branch on the type of @InboxEnvelope().";
/** The metadata of `@RouteConstraints()`, by which Fastify chooses between routes with the same path. */
const FASTIFY_CONSTRAINTS = '__fastify_route_constraints__';
const PARAMETER = /^:\w+$/;
const WILDCARD = /^(\*\w*|\{\*\w+\}|\(\.\*\))$/;

/**
 * Finds the inbox routes whose requests all go to other controller methods. Express takes the first route that matches, and
 * Fastify the most specific one. NodeAdapter takes the first of the routes with the most specific path.
 *
 * @returns the methods that hide an inbox route, but have the means to pass its requests on.
 * @throws ConfigurationError if such a method has no such means.
 */
export function refuseHiddenRoutes(routes: readonly HandlerMethod[], application: Application): Set<object> {
  const { httpAdapter } = application.host;
  const isExpress = httpAdapter.getType() === 'express';
  const isCaseSensitive: boolean = !isExpress || httpAdapter.getInstance().enabled?.('case sensitive routing');
  const addresses = addressesOf(application)
    .filter(({ method }) => isExpress || !Reflect.hasMetadata(FASTIFY_CONSTRAINTS, method.method))
    .map((one) => (isCaseSensitive ? one : { ...one, path: one.path.toLowerCase() }));
  // Nest 12 can register specific routes first. Then only an equal route is certain to hide another.
  const isSorted = !isExpress || application.config.getRouteResolutionStrategy?.() === 'specificity';
  const isTriedFirst = (earlier: Address, address: Address): boolean =>
    httpAdapter.getType() === 'node' ? coversPath(address, earlier) : !isSorted || covers(address, earlier);
  const rivalOf = (address: Address): Address | undefined =>
    addresses
      .slice(0, addresses.indexOf(address))
      .find((earlier) => covers(earlier, address) && isTriedFirst(earlier, address));

  const doubtful = new Set<object>();
  for (const method of routes) {
    const own = addresses.filter(
      (one) => one.method.controller === method.controller && one.method.name === method.name,
    );
    const rivals = own.map(rivalOf);
    const [rival] = rivals;
    if (rival === undefined || rivals.includes(undefined)) continue;
    if (!rivals.some((one) => one && mayPassOn(one.method))) {
      const isSameUrl = rival.method.isGuarded || own.some((address) => covers(address, rival));
      throw new ConfigurationError(
        `${method.where} will not get ${quoteTypes(handledTypesOf(method))}, because its requests go to ${rival.method.where} (${RequestMethod[rival.verb]} ${rival.path}). ${isSameUrl ? ONE_METHOD : adviseOrder(method)}`,
      );
    }
    for (const one of rivals) if (one !== undefined) doubtful.add(one.method.method);
  }
  return doubtful;
}

function adviseOrder({ where, controller }: HandlerMethod): string {
  return `Declare ${where} first. If they are in different controllers, register ${controller.name} first.`;
}

/** In the order of their registration. A method with `@Next()` counts as middleware, and is left out. */
function addressesOf({ modules, config }: Application): Address[] {
  const scanner = new MetadataScanner();
  return [...modules.values()].flatMap(({ controllers, metatype }) => {
    const modulePath: string | undefined =
      Reflect.getMetadata(MODULE_PATH + modules.applicationId, metatype) ?? Reflect.getMetadata(MODULE_PATH, metatype);
    return [...controllers.values()].flatMap(({ metatype: controller }) => {
      const routes = methodsOf(controller, scanner).filter(
        (method) => method.isRoute && !takesNext(method.controller, method.name),
      );
      return listed<string>(PATH_METADATA, Object(controller)).flatMap((ctrlPath) =>
        routes.flatMap((method) => addressesOfMethod(method, { modulePath, ctrlPath }, config)),
      );
    });
  });
}

/** Express's `next` is also within reach of a method that has the request or the response, and of a filter. */
function mayPassOn({ controller, name, method, isGuarded }: HandlerMethod): boolean {
  if (isGuarded) return false;
  const kinds = Object.keys(parameterEntriesOf(controller, name)).map((key) => Number(key.split(':')[0]));
  return (
    kinds.some((kind) => kind === RouteParamtypes.REQUEST || kind === RouteParamtypes.RESPONSE) ||
    [controller, method].some((target) => Reflect.hasMetadata(EXCEPTION_FILTERS_METADATA, target))
  );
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
    coversPath(one, other)
  );
}

function coversPath(one: Address, other: Address): boolean {
  return coversSegments(one.path.split('/'), other.path.split('/'));
}

function coversSegments([first, ...rest]: readonly string[], [other, ...others]: readonly string[]): boolean {
  if (first === undefined || other === undefined) return first === other;
  if (rest.length === 0 && WILDCARD.test(first) && other !== '') return true;
  return (first === other || (PARAMETER.test(first) && /^:?[\w.-]+$/.test(other))) && coversSegments(rest, others);
}
