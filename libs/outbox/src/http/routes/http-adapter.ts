import type { Writable } from 'node:stream';
import { type CanActivate, type ExecutionContext, HttpException, Logger } from '@nestjs/common';
import { METHOD_METADATA } from '@nestjs/common/constants.js';
import {
  type AbstractHttpAdapter,
  type ApplicationConfig,
  ContextIdFactory,
  type HttpAdapterHost,
  ModuleRef,
} from '@nestjs/core';
import type { ReceivedEvent } from '../../core/event/envelope.js';
import type { EventQueue, HandlerAttempt } from '../../core/event/handlers.js';
import { STALE_PROBLEM, staleReasonOf } from '../../core/event/out-of-order.js';
import type { ApplyEvent } from '../../core/inbox/apply-event.js';
import { replacedMethodError } from '../../core/inbox/discovery/handler-check.js';
import type { InboxHandlers } from '../../core/inbox/discovery/inbox-handlers.js';
import { isMock } from '../../core/inbox/discovery/lost-declarations.js';
import { concernsEveryEvent, DatabaseOutageError, type HandlerFailure, maskerOf } from '../../core/inbox/failure.js';
import type { GuardedHandler } from '../../core/inbox/guarded-handler.js';
import { attachMessages, InboundMessage, type Outcome, type Sender } from '../../core/inbox/inbound-message.js';
import type { InboxSource } from '../../core/inbox/inbox-source.js';
import { MAX_ROUTE_BYTES } from '../../core/inbox/nest/inbox.decorator.js';
import { RequestReceiver } from '../../core/inbox/nest/inbox.guard.js';
import { hasInboxInterceptor } from '../../core/inbox/nest/inbox.interceptor.js';
import { storeForLater } from '../../core/inbox/routes/background-event.js';
import {
  ConfigurationError,
  InboxConflictError,
  InboxRefusedError,
  InboxUnavailableError,
  type OutboxError,
  RetryLaterError,
} from '../../core/support/errors.js';
import type { PlatformResponse } from '../../core/support/rewrite-status.js';
import { withoutUrlPaths } from '../../core/support/url-paths.js';
import { WebhookVerifier } from '../../formats/webhook-verifier.js';
import {
  allowAcknowledgement,
  noteFailureStatus,
  noteOrdinaryRoute,
  withholdAcknowledgement,
} from './acknowledgement.js';
import { applyBehindMiddleware } from './behind-middleware.js';
import { hasInboxParser } from './enable-inbox-routes.js';
import { headerOf, type InboundRequest, type ReadSettings, readRequest } from './inbound-request.js';
import { adviseRawBody, isSupportedPlatform } from './platforms.js';
import { RouteResponse } from './route-response.js';

export class HttpAdapter extends RequestReceiver implements CanActivate {
  /** Ordinary routes that get all requests of an inbox route. They may pass them on, but not acknowledge them. */
  rivals: ReadonlySet<object> = new Set();
  private readonly verifier: WebhookVerifier;
  /** For each consumer with a background route, the function that stores its events in the outbox. */
  private readonly stores = new Map<string, ApplyEvent>();

  constructor(
    private readonly handlers: InboxHandlers,
    private readonly host: HttpAdapterHost,
    /** Returns the outboxes of the application, which may be created after the inbox. */
    private readonly findQueues: () => readonly EventQueue[],
  ) {
    super();
    this.verifier = new WebhookVerifier(handlers.inbox.options);
  }

  /** Installs this adapter as the first global guard. Call it before Nest registers the routes. */
  watchResponses(config: ApplicationConfig): this {
    if (this.handlers.guardedMethods.some(({ isRoute }) => isRoute)) config.getGlobalGuards().unshift(this);
    return this;
  }

  /** @throws ConfigurationError if a background route could not store its events, or could not be called later. */
  onApplicationBootstrap(): void {
    for (const { handler, method } of this.handlers.all) {
      if (method.isRoute) this.warnAboutLimit(handler);
      if (!handler.isBackground) continue;
      this.storeFor(handler);
      if (this.handlers.instanceOf(handler.controller) !== undefined) continue;
      throw new ConfigurationError(
        `${handler.where} runs in the background, so its controller must not be request-scoped. Move the method to a singleton controller.`,
      );
    }
  }

  /**
   * Keeps a request that the application's guards or interceptors stop from being acknowledged.
   *
   * @throws ConfigurationError if an inbox route has lost its guard.
   */
  canActivate(context: ExecutionContext): boolean | Promise<boolean> {
    const method = context.getHandler();
    const response = context.switchToHttp().getResponse();
    // Nest also reports "http" when another library calls a method without naming a context type.
    if (context.getType() !== 'http' || typeof response !== 'object' || response === null) return true;
    if (!hasInboxInterceptor(method)) {
      noteOrdinaryRoute(response, { hidesInboxRoute: this.rivals.has(method) });
      if (!Reflect.hasMetadata(METHOD_METADATA, method) && !isMock(method)) return this.refuseReplacedRoute(context);
    } else if (this.handlers.find(context.getClass(), method) !== undefined) {
      withholdAcknowledgement(response);
    }
    return true;
  }

  receive(context: ExecutionContext): InboundMessage | undefined {
    const handler = this.handlers.find(context.getClass(), context.getHandler());
    if (handler === undefined || !hasInboxInterceptor(context.getHandler())) return undefined;
    if (context.getType() !== 'http') throw unsupportedContext(context, handler.where);
    const http = context.switchToHttp();
    const { httpAdapter } = this.host;
    const limits = { maxBodyBytes: bodyLimitOf(handler), retryAfterSeconds: handler.inbox.options.retryAfterSeconds };
    const settings = { platform: httpAdapter.getType(), verifier: this.verifier, limits };
    // Guards run before interceptors, so only middleware can have opened a transaction by now.
    const outer = handler.inbox.service.currentManager();
    const apply = handler.isBackground ? this.storeFor(handler) : outer && applyBehindMiddleware(outer);
    const sender = new HttpSender(handler, http.getRequest(), http.getResponse(), httpAdapter, settings, apply);
    const message = new InboundMessage(handler, sender);
    attachMessages(http.getRequest(), [message]);
    return message;
  }

  /** The startup cannot see a method that a request-scoped controller binds, or that is replaced after its check. */
  private async refuseReplacedRoute(context: ExecutionContext): Promise<true> {
    const controller = context.getClass();
    const routes = this.handlers.guardedMethods.filter((one) => one.controller === controller && one.isRoute);
    if (routes.length === 0) return true;
    const http = context.switchToHttp();
    const singleton = this.handlers.instanceOf(controller);
    const modules = this.handlers.wrapperOf(controller)?.host?.getProviderByKey<ModuleRef>(ModuleRef).instance;
    const instance = Object(
      singleton ?? (await modules?.resolve(controller, ContextIdFactory.getByRequest(http.getRequest()))),
    );
    // Nest reads a singleton's method once, so it may have been replaced harmlessly since then.
    const route = routes.find(({ name }) =>
      singleton ? instance[name] === context.getHandler() : !hasInboxInterceptor(instance[name]),
    );
    if (route === undefined) return true;
    withholdAcknowledgement(http.getResponse());
    throw replacedMethodError(route);
  }

  /** Warns if the application's parser may reject a body below `maxBodyBytes`, because some senders never retry. */
  private warnAboutLimit({ maxBodyBytes, where }: GuardedHandler): void {
    const { httpAdapter } = this.host;
    if (maxBodyBytes === undefined || !httpAdapter || hasInboxParser(httpAdapter)) return;
    const advice = isSupportedPlatform(httpAdapter.getType())
      ? 'Call enableInboxRoutes(app) before the application listens.'
      : adviseRawBody(maxBodyBytes);
    new Logger('Inbox').warn(
      `${where} has "maxBodyBytes", but the limit of the application's body parser applies first. ${advice}`,
    );
  }

  private storeFor({ consumer, where }: GuardedHandler): ApplyEvent {
    const known = this.stores.get(consumer);
    if (known !== undefined) return known;
    const queues = this.findQueues();
    const candidates = queues.filter((one) => one.delivers(consumer));
    const queue = candidates.find(({ dataSource }) => dataSource === this.handlers.dataSource) ?? candidates[0];
    if (queue === undefined) {
      const cause =
        queues.length === 0 ? 'OutboxModule is not imported' : `no outbox has an in-process destination "${consumer}"`;
      throw new ConfigurationError(
        `${where} runs in the background, so its events are stored in the outbox in PostgreSQL, but ${cause}. Import OutboxModule with listeners: { transport: new InProcessTransport() }.`,
      );
    }
    const store = storeForLater(queue);
    this.stores.set(consumer, store);
    return store;
  }
}

/** The limit of InboxModule can be higher than what a background route can store. */
function bodyLimitOf({ maxBodyBytes, isBackground, inbox }: GuardedHandler): number {
  const limit = maxBodyBytes ?? inbox.options.maxBodyBytes;
  return isBackground ? Math.min(limit, MAX_ROUTE_BYTES) : limit;
}

/** The error for a non-HTTP call to which no broker adapter has attached a message. */
function unsupportedContext(context: ExecutionContext, where: string): ConfigurationError {
  if (context.getType() !== 'rpc') {
    return new ConfigurationError(
      `${where} is guarded by InboxGuard in a context of type "${context.getType()}". The supported types are: http, rpc, rmq.`,
    );
  }
  return new ConfigurationError(
    `InboxGuard does not support the context ${context.switchToRpc().getContext()?.constructor.name} of ${where}. The guide "Consuming from brokers" lists the supported servers. OutboxTestingModule does not consume from brokers.`,
  );
}

/** Tells the sender that the handler did not run, and why. */
const OUTCOME_HEADER = 'inbox-outcome';

/** Express's response is a stream; Fastify's response has its stream in `raw`. */
type Response = PlatformResponse & Writable & { readonly raw?: Writable };

/** One HTTP request and its response. The status tells the sender whether to keep the event. */
export class HttpSender implements Sender {
  readonly hasTimeout = true;
  readonly isHttp = true;
  readonly rejectsOtherTypes: boolean;
  readonly watch: RouteResponse;

  constructor(
    private readonly handler: GuardedHandler,
    private readonly request: InboundRequest,
    private readonly response: Response,
    private readonly platform: AbstractHttpAdapter,
    private readonly settings: ReadSettings,
    /** Set for a background route, and for a request in a transaction of middleware. */
    readonly apply: ApplyEvent | undefined,
  ) {
    // A route with a source ignores other types: providers send all types to one URL, and disable a failing URL.
    this.rejectsOtherTypes = handler.source === undefined;
    this.watch = new RouteResponse(handler, response);
  }

  read(source: InboxSource | undefined): ReceivedEvent | Promise<ReceivedEvent> {
    return readRequest(this.request, source, this.settings);
  }

  /** The attempt that the sender reports, and a signal that aborts if it disconnects before the response. */
  async attemptOf(): Promise<HandlerAttempt> {
    const stream = this.response.raw ?? this.response;
    const disconnected = new AbortController();
    const onClose = (): void => {
      if (!stream.writableEnded) disconnected.abort();
    };
    if (stream.destroyed) onClose();
    else stream.once('close', onClose);
    const reported = headerOf(this.request, 'outbox-attempt') ?? '';
    return { number: /^[1-9]\d{0,8}$/.test(reported) ? Number(reported) : undefined, signal: disconnected.signal };
  }

  /** If the handler did not run, the status is 200, regardless of the route's own status code. */
  succeed(outcome: Outcome): void {
    allowAcknowledgement(this.response);
    this.watch.isRecorded = outcome !== 'ignored';
    if (outcome === 'processed') return;
    this.platform.status(this.response, 200);
    this.platform.setHeader(this.response, OUTCOME_HEADER, outcome);
  }

  rejectInGuard(failure: HandlerFailure): never {
    this.fail(failure);
  }

  fail(failure: HandlerFailure): never {
    const { error } = this.handler.inbox.shutdown.excuse(failure);
    if (error instanceof InboxUnavailableError) this.setRetryHeaders(error);
    const exception = toHttpException({ ...failure, error });
    if (exception instanceof HttpException) noteFailureStatus(this.response, exception.getStatus());
    throw exception;
  }

  /** `Retry-After` alone pauses the whole endpoint. `inbox-retry-after-ms` limits the delay to this event. */
  private setRetryHeaders(error: InboxUnavailableError): void {
    this.platform.setHeader(this.response, 'retry-after', String(error.retryAfterSeconds));
    // A replica that is shutting down closes its own pool, while the other replicas may be healthy.
    const isOnlyThisReplica = error instanceof DatabaseOutageError && this.handler.inbox.shutdown.signal.aborted;
    if (concernsEveryEvent(error) && !isOnlyThisReplica) return;
    const delayMs = error instanceof RetryLaterError ? error.delayMs : error.retryAfterSeconds * 1000;
    this.platform.setHeader(this.response, 'inbox-retry-after-ms', String(delayMs));
  }
}

/**
 * The inbox's own errors become `{ statusCode, code, message, problems?, reason? }`. Others are returned as they are. A sender may
 * store the response, so sensitive values are masked, except in the fixed texts that it must recognize.
 */
function toHttpException({ error, handler, event, isFromHandler }: HandlerFailure): unknown {
  const withStatus = ({ code, message }: OutboxError, statusCode: number, problems: readonly string[] = []) => {
    const mask = maskerOf(handler, event);
    const listed = problems.length > 0 && {
      problems: problems.map((one) => (one === STALE_PROBLEM ? one : mask(one))),
    };
    const body = { statusCode, code, message: isFromHandler ? mask(withoutUrlPaths(message)) : message, ...listed };
    return new HttpException({ ...body, ...staleReasonOf(error) }, statusCode, { cause: error });
  };
  if (error instanceof InboxRefusedError) return withStatus(error, error.status, error.problems);
  if (error instanceof InboxConflictError) return withStatus(error, 409);
  if (error instanceof InboxUnavailableError) return withStatus(error, 503);
  return error;
}
