import { type CanActivate, type ExecutionContext, Logger } from '@nestjs/common';
import { EXCEPTION_FILTERS_METADATA } from '@nestjs/common/constants.js';
import type { ApplicationConfig, HttpAdapterHost } from '@nestjs/core';
import type { EntityManager } from 'typeorm';
import type { EventQueue } from '../../core/event/event-queue.js';
import { type ApplyEvent, applyInTransaction } from '../../core/inbox/apply-event.js';
import type { InboxHandlers } from '../../core/inbox/discovery/inbox-handlers.js';
import type { GuardedHandler } from '../../core/inbox/guarded-handler.js';
import { InboundMessage } from '../../core/inbox/inbound-message.js';
import { attachMessages } from '../../core/inbox/nest/attached-messages.js';
import { MAX_ROUTE_BYTES } from '../../core/inbox/nest/consumer.decorator.js';
import { RequestReceiver } from '../../core/inbox/nest/inbox.guard.js';
import { hasInboxInterceptor } from '../../core/inbox/nest/inbox.interceptor.js';
import { storeForLater } from '../../core/inbox/stored-event.js';
import { ConfigurationError, InboxUnavailableError } from '../../core/support/errors.js';
import { outsideTransaction } from '../../core/transaction/ambient-context.js';
import {
  checkDeferredConstraints,
  isReplaceable,
  isTestTransaction,
  rollbackOf,
} from '../../core/transaction/outer-transaction.js';
import { WebhookVerifier } from '../../formats/webhook-verifier.js';
import { allowAcknowledgement, withholdAcknowledgement } from './acknowledgement.js';
import { hasInboxParser } from './enable-inbox-routes.js';
import { HttpSender } from './http-sender.js';

export class HttpAdapter extends RequestReceiver implements CanActivate {
  private readonly verifier: WebhookVerifier;
  /** By consumer. */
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
        `${handler.where} runs in the background, so its controller must not be request-scoped.`,
      );
    }
  }

  /** Keeps a request that the application's guards or interceptors stop from being acknowledged. It rejects nothing. */
  canActivate(context: ExecutionContext): boolean {
    const method = context.getHandler();
    const response = context.switchToHttp().getResponse();
    // Nest also reports "http" when another library calls a method without naming a context type.
    if (context.getType() !== 'http' || typeof response !== 'object' || response === null) return true;
    // A filter on the method itself was written for these events and may acknowledge them deliberately.
    if (!hasInboxInterceptor(method) || Reflect.hasMetadata(EXCEPTION_FILTERS_METADATA, method)) {
      allowAcknowledgement(response);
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

  /** The application's parser rejects a larger body before the inbox sees it, and some senders never retry. */
  private warnAboutLimit({ maxBodyBytes, where }: GuardedHandler): void {
    const { httpAdapter } = this.host;
    if (maxBodyBytes === undefined || !httpAdapter || hasInboxParser(httpAdapter)) return;
    new Logger('Inbox').warn(
      `${where} has "maxBodyBytes", but the limit of the application's body parser applies first. Call enableInboxRoutes(app) before the application listens.`,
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

/** A call that is not a request gets here only if no other adapter has attached a message to it. */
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

const ADVICE = 'Exclude the route from that middleware, and use "aroundHandler" for its settings.';

/**
 * What a route's middleware did after the 503 below: it has tried to commit, or it has rolled back these events. If it only
 * rolls back, an event needs a 2xx.
 */
const after503 = new WeakMap<GuardedHandler, 'commits' | readonly string[]>();
/** Fewer rollbacks may be accidents, so other events still get the 503. */
const CONCLUSIVE_ROLLBACKS = 3;

/**
 * For a request that arrives in a transaction of middleware, which commits only after the response. The route uses its own
 * transaction instead, unless the handler may depend on what the middleware did, such as setting a tenant. It then joins,
 * and leaves the acknowledgement to the next delivery, which is a duplicate if the commit succeeded.
 */
function applyBehindMiddleware(outer: EntityManager): ApplyEvent {
  return async (handler, event, call) => {
    const apply = () => applyInTransaction(handler, event, call);
    if (!outer.queryRunner?.isTransactionActive || isTestTransaction(outer)) return apply();
    if (isReplaceable(outer)) return outsideTransaction(apply);
    const applied = await applyInTransaction(handler, event, async (input) => {
      const result = await call(input);
      await checkDeferredConstraints(outer);
      return result;
    });
    if (applied.outcome === 'duplicate') return applied;
    const seen = after503.get(handler) ?? [];
    if (seen !== 'commits' && (seen.includes(event.id) || seen.length >= CONCLUSIVE_ROLLBACKS)) {
      new Logger('Inbox').warn(
        `${handler.where} acknowledges event ${event.id} before the commit, because middleware rolls its transaction back after any other response. The event is lost if that commit fails. ${ADVICE}`,
      );
      return applied;
    }
    void rollbackOf(outer).then((rollback) => {
      const earlier = after503.get(handler) ?? [];
      const commits = earlier === 'commits' || (rollback?.hasTriedCommit ?? true);
      after503.set(handler, commits ? 'commits' : [...earlier, event.id]);
    });
    throw new InboxUnavailableError(
      `${handler.where} ran in a transaction that middleware commits after the response, so event ${event.id} cannot be acknowledged yet. ${ADVICE}`,
      handler.inbox.options.retryAfterSeconds,
    );
  };
}
