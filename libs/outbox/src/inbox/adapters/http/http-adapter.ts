import type { CanActivate, ExecutionContext } from '@nestjs/common';
import { EXCEPTION_FILTERS_METADATA } from '@nestjs/common/constants.js';
import type { ApplicationConfig, HttpAdapterHost } from '@nestjs/core';
import { ConfigurationError } from '../../../errors/index.js';
import type { EventQueue } from '../../../event/index.js';
import type { ApplyEvent } from '../../core/apply-event.js';
import type { GuardedHandler } from '../../core/guarded-handler.js';
import { InboundMessage } from '../../core/inbound-message.js';
import { storeForLater } from '../../core/stored-event.js';
import { WebhookVerifier } from '../../formats/webhook-verifier.js';
import { attachMessages } from '../../nest/attached-messages.js';
import type { InboxHandlers } from '../../nest/discovery/inbox-handlers.js';
import { RequestReceiver } from '../../nest/inbox.guard.js';
import { hasInboxInterceptor } from '../../nest/inbox.interceptor.js';
import { allowAcknowledgement, withholdAcknowledgement } from './acknowledgement.js';
import { HttpSender } from './http-sender.js';

/** Receives events over HTTP, on Express and on Fastify. */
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

  /** Makes it the first global guard. Call it before Nest registers the routes. */
  watchResponses(config: ApplicationConfig): this {
    if (this.handlers.guardedMethods.some(({ isRoute }) => isRoute)) config.getGlobalGuards().unshift(this);
    return this;
  }

  /** @throws ConfigurationError if a background route could not store its events, or could not be called later. */
  onApplicationBootstrap(): void {
    for (const { handler } of this.handlers.all) {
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
    const { maxBodyBytes, retryAfterSeconds } = handler.inbox.options;
    const limits = { maxBodyBytes: handler.maxBodyBytes ?? maxBodyBytes, retryAfterSeconds };
    const settings = { platform: httpAdapter.getType(), verifier: this.verifier, limits };
    const store = handler.isBackground ? this.storeFor(handler) : undefined;
    const sender = new HttpSender(handler, http.getRequest(), http.getResponse(), httpAdapter, settings, store);
    const message = new InboundMessage(handler, sender);
    attachMessages(http.getRequest(), [message]);
    return message;
  }

  private storeFor({ consumer, where }: GuardedHandler): ApplyEvent {
    const known = this.stores.get(consumer);
    if (known !== undefined) return known;
    const queues = this.findQueues();
    const queue = queues.find((one) => one.delivers(consumer));
    if (queue === undefined) {
      const cause =
        queues.length === 0 ? 'OutboxModule is not imported' : `no outbox has an in-process destination "${consumer}"`;
      throw new ConfigurationError(
        `${where} runs in the background, so its events are stored in the outbox, but ${cause}. Import OutboxModule with listeners: { transport: new InProcessTransport() }.`,
      );
    }
    const store = storeForLater(queue);
    this.stores.set(consumer, store);
    return store;
  }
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
