import {
  BadRequestException,
  type CallHandler,
  type CanActivate,
  Controller,
  type ExecutionContext,
  ForbiddenException,
  HttpException,
  Inject,
  Injectable,
  type NestInterceptor,
  ServiceUnavailableException,
  type Type,
  UseGuards,
  UseInterceptors,
  VERSION_NEUTRAL,
} from '@nestjs/common';
import { GUARDS_METADATA, INTERCEPTORS_METADATA, PATH_METADATA, PIPES_METADATA } from '@nestjs/common/constants.js';
import { catchError, type Observable } from 'rxjs';
import { isReadOnly } from '../../core/database/sql-state.js';
import { ConfigurationError } from '../../core/support/errors.js';
import { type PlatformResponse, rewriteStatus } from '../../core/support/rewrite-status.js';
import type { OutboxDashboardOptions, ResolvedDashboardOptions } from '../dashboard-options.js';
import { type DashboardServices, OPTIONS, SERVICES } from '../dashboard-services.js';
import type { Replies } from './api-controller.js';
import { BlockedKeyController } from './blocked-key.controller.js';
import { DeadLetterController } from './dead-letter.controller.js';
import { DestinationController } from './destination.controller.js';
import { EventController } from './event.controller.js';
import { InboxController } from './inbox.controller.js';
import { OverviewController } from './overview.controller.js';
import { PageController } from './page.controller.js';
import { ReplayController } from './replay.controller.js';

/** The part of a request that Express and Fastify share. */
interface Incoming {
  readonly method: string;
  readonly headers: Readonly<Record<string, string | string[] | undefined>>;
}

/**
 * Prevents cross-site request forgery. A form cannot set the required header or content type. A cross-origin script
 * that sets them is recognized by Sec-Fetch-Site or Origin, even if the application allows its preflight.
 */
@Injectable()
export class SameOriginGuard implements CanActivate {
  constructor(@Inject(OPTIONS) private readonly options: ResolvedDashboardOptions) {}

  canActivate(context: ExecutionContext): boolean {
    const { method, headers } = context.switchToHttp().getRequest<Incoming>();
    const isRead = method === 'GET' || method === 'HEAD';
    if (!isRead) requireChangeHeaders(headers);
    const site = headers['sec-fetch-site'];
    if (site !== undefined) {
      if (site === 'same-origin' || (isRead && site === 'none')) return true;
      throw new ForbiddenException('Cross-site requests are not allowed. Use the dashboard page.');
    }
    if (this.isAllowedOrigin(headers)) return true;
    throw new ForbiddenException(
      'Origin and Host differ. Use the dashboard page; behind a proxy that replaces Host, add its origin to "allowedOrigins".',
    );
  }

  /** The fallback when Sec-Fetch-Site is missing. Clients other than browsers send no Origin. */
  private isAllowedOrigin({ origin, host }: Incoming['headers']): boolean {
    if (origin === undefined) return true;
    if (typeof origin !== 'string' || !URL.canParse(origin)) return false;
    return this.options.allowedOrigins.includes(origin) || new URL(origin).host === host;
  }
}

function requireChangeHeaders(headers: Incoming['headers']): void {
  if (headers['x-outbox-dashboard'] !== '1') {
    throw new ForbiddenException('A change needs the header "x-outbox-dashboard: 1".');
  }
  const contentType = String(headers['content-type'] ?? '');
  if (!/^application\/json\s*(;|$)/i.test(contentType)) {
    throw new ForbiddenException('A change needs the content type application/json.');
  }
}

/** Prepares the dashboard's requests before the application's global guards run. It makes no access decision. */
export class PrepareRequestGuard implements CanActivate {
  constructor(
    private readonly controllers: readonly Type[],
    private readonly replies: Replies,
    private readonly login: OutboxDashboardOptions['login'],
  ) {}

  canActivate(context: ExecutionContext): boolean {
    if (!this.controllers.includes(context.getClass())) return true;
    const http = context.switchToHttp();
    const response = http.getResponse<PlatformResponse>();
    if (this.login === 'bearer') {
      passwordToBearer(http.getRequest().headers);
      this.replies.offerLogin(response);
    }
    const isPage = context.getClass().prototype instanceof PageController;
    // A browser prompts only after a 401, and would otherwise keep sending a token that lacks permission.
    const prompts = this.login === 'bearer' && isPage;
    rewriteStatus(response, (status) => {
      const isHiddenError = status < 300 && !this.replies.hasSent(response);
      if (prompts && (isHiddenError || status === 403)) return 401;
      // A filter may serve a login form instead of the page, but a failed change must not appear to succeed.
      return isHiddenError && !isPage ? 500 : status;
    });
    return true;
  }
}

function passwordToBearer(headers: { authorization?: string }): void {
  const encoded = /^Basic (.+)$/i.exec(headers.authorization ?? '')?.[1];
  if (encoded === undefined) return;
  const token = /^[^:]*:\s*(?:Bearer +)?([!-~]+)\s*$/i.exec(Buffer.from(encoded, 'base64').toString())?.[1];
  if (token !== undefined) headers.authorization = `Bearer ${token}`;
}

const API: readonly (readonly [string, Type])[] = [
  ['api', OverviewController],
  ['api/destinations', DestinationController],
  ['api/events', EventController],
  ['api/dead-letters', DeadLetterController],
  ['api/blocked-keys', BlockedKeyController],
  ['api/replay', ReplayController],
  ['api/inbox', InboxController],
];

/** Metadata that is not copied to routes. Nest combines class and method enhancers, so a copy would run twice. */
const ENHANCERS: readonly unknown[] = [GUARDS_METADATA, INTERCEPTORS_METADATA, PIPES_METADATA];

type Guards = readonly (Type<CanActivate> | CanActivate)[];

/** Creates subclasses for each mount, because Nest stores a controller's path and guards on its class. */
export function controllersAt(path: string, guards: Guards, decorators: readonly ClassDecorator[]): Type[] {
  return [
    // The page has no SameOriginGuard, because other sites may link to it.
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
  // Hides the controller from the optional @nestjs/swagger, as @ApiExcludeController() does.
  Reflect.defineMetadata('swagger/apiExcludeController', [true], controller);
  Controller({ path, version: VERSION_NEUTRAL })(controller);
  UseGuards(...guards)(controller);
  UseInterceptors(HttpErrorInterceptor)(controller);
  return controller;
}

/** Decorates a subclass and copies its metadata to its routes, because many guards read only method metadata. */
function decorateController(controller: Type, decorators: readonly ClassDecorator[]): void {
  for (const decorate of decorators) decorate(controller);
  const keys = Reflect.getOwnMetadataKeys(controller).filter((key) => !ENHANCERS.includes(key));
  const base = Object.getPrototypeOf(controller.prototype);
  for (const name of Object.getOwnPropertyNames(base)) {
    const inherited = base[name];
    if (!Reflect.hasMetadata(PATH_METADATA, inherited)) continue;
    // Wrap the inherited method. All dashboard instances share it, so its own metadata must not change.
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

/** Converts a service's validation error to status 400, and a read-only or unavailable database to 503. */
@Injectable()
class HttpErrorInterceptor implements NestInterceptor {
  constructor(@Inject(SERVICES) private readonly services: DashboardServices) {}

  intercept(context: ExecutionContext, next: CallHandler): Observable<unknown> {
    return next.handle().pipe(
      catchError(async (error: unknown) => {
        throw await this.asResponse(error, context.getClass());
      }),
    );
  }

  private async asResponse(error: unknown, controller: Type): Promise<unknown> {
    if (error instanceof HttpException) return error;
    if (error instanceof ConfigurationError) return new BadRequestException(error.message, { cause: error });
    if (isReadOnly(error)) {
      return new ServiceUnavailableException(
        'The database is a standby or otherwise read-only. Make this change on the primary.',
        { cause: error },
      );
    }
    // A lost connection does not always have an error code, so a second query decides. The inbox may have its own database.
    const { destinations, inbox } = this.services;
    const query =
      controller.prototype instanceof InboxController ? inbox?.parked.keys({ ids: [] }) : destinations.list();
    return Promise.resolve(query).then(
      () => error,
      () => new ServiceUnavailableException('The database is unavailable.', { cause: error }),
    );
  }
}
