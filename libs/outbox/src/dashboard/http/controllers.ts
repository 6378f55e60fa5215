import {
  BadRequestException,
  type CallHandler,
  type CanActivate,
  Controller,
  type ExecutionContext,
  type NestInterceptor,
  ServiceUnavailableException,
  type Type,
  UseGuards,
  UseInterceptors,
  VERSION_NEUTRAL,
} from '@nestjs/common';
import { GUARDS_METADATA, INTERCEPTORS_METADATA, PATH_METADATA, PIPES_METADATA } from '@nestjs/common/constants.js';
import { catchError, type Observable, throwError } from 'rxjs';
import { isReadOnly } from '../../core/database/sql-state.js';
import { ConfigurationError } from '../../core/support/errors.js';
import { BlockedKeyController } from './blocked-key.controller.js';
import { DeadLetterController } from './dead-letter.controller.js';
import { DestinationController } from './destination.controller.js';
import { EventController } from './event.controller.js';
import { SameOriginGuard } from './guards.js';
import { InboxController } from './inbox.controller.js';
import { OverviewController } from './overview.controller.js';
import { PageController } from './page.controller.js';
import { ReplayController } from './replay.controller.js';

const API: readonly (readonly [string, Type])[] = [
  ['api', OverviewController],
  ['api/destinations', DestinationController],
  ['api/events', EventController],
  ['api/dead-letters', DeadLetterController],
  ['api/blocked-keys', BlockedKeyController],
  ['api/replay', ReplayController],
  ['api/inbox', InboxController],
];

/** Nest concatenates these from the class and the method, so a copy would run twice. */
const ENHANCERS: readonly unknown[] = [GUARDS_METADATA, INTERCEPTORS_METADATA, PIPES_METADATA];

type Guards = readonly (Type<CanActivate> | CanActivate)[];

/** Creates subclasses for each mount, because Nest stores a controller's path and guards on its class. */
export function controllersAt(path: string, guards: Guards, decorators: readonly ClassDecorator[]): Type[] {
  return [
    // A link to the page may be followed from anywhere.
    mounted(PageController, path, guards, decorators),
    ...API.map(([below, controller]) =>
      mounted(controller, `${path}/${below}`, [...guards, SameOriginGuard], decorators),
    ),
  ];
}

function mounted(base: Type, path: string, guards: Guards, decorators: readonly ClassDecorator[]): Type {
  const controller = class extends base {};
  Object.defineProperty(controller, 'name', { value: base.name });
  decorateController(controller, decorators);
  // What @ApiExcludeController() of the optional @nestjs/swagger writes.
  Reflect.defineMetadata('swagger/apiExcludeController', [true], controller);
  Controller({ path, version: VERSION_NEUTRAL })(controller);
  UseGuards(...guards)(controller);
  UseInterceptors(new HttpErrorInterceptor())(controller);
  return controller;
}

/** Decorates a new subclass and copies the metadata to its routes, because many guards read only the method's. */
function decorateController(controller: Type, decorators: readonly ClassDecorator[]): void {
  for (const decorate of decorators) decorate(controller);
  const keys = Reflect.getOwnMetadataKeys(controller).filter((key) => !ENHANCERS.includes(key));
  const base = Object.getPrototypeOf(controller.prototype);
  for (const name of Object.getOwnPropertyNames(base)) {
    const inherited = base[name];
    if (!Reflect.hasMetadata(PATH_METADATA, inherited)) continue;
    // All mounts share the inherited method, so its metadata must not change.
    const route = function (this: unknown, ...args: unknown[]): unknown {
      return inherited.apply(this, args);
    };
    Object.defineProperty(route, 'name', { value: name });
    copyMetadata(keys, controller, route);
    copyMetadata(Reflect.getOwnMetadataKeys(inherited), inherited, route);
    controller.prototype[name] = route;
  }
}

function copyMetadata(keys: readonly unknown[], from: object, to: object): void {
  for (const key of keys) Reflect.defineMetadata(key, Reflect.getMetadata(key, from), to);
}

/** Converts a service's validation error to status 400, and a read-only database to 503. */
class HttpErrorInterceptor implements NestInterceptor {
  intercept(_context: ExecutionContext, next: CallHandler): Observable<unknown> {
    return next.handle().pipe(catchError((error: unknown) => throwError(() => asResponse(error))));
  }
}

function asResponse(error: unknown): unknown {
  if (error instanceof ConfigurationError) return new BadRequestException(error.message, { cause: error });
  if (!isReadOnly(error)) return error;
  return new ServiceUnavailableException(
    'The database is a standby or otherwise read-only. Make this change on the primary.',
    { cause: error },
  );
}
