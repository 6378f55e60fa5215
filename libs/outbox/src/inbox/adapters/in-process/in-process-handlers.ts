import { ConfigurationError } from '../../../errors/index.js';
import type { EventHandlers, HandlerAttempt, ReceivedEvent } from '../../../event/index.js';
import type { GuardedHandler } from '../../core/guarded-handler.js';
import { InboundMessage } from '../../core/inbound-message.js';
import type { InboxHandlers } from '../../nest/discovery/inbox-handlers.js';
import type { HandlerCall, HandlerCaller } from '../../nest/handler-caller.js';
import { dispatcherAsSender, InProcessContext } from './in-process-context.js';
import { ListenerFailureLog } from './listener-failure-log.js';
import { ListenerSlots } from './listener-slots.js';

interface Listener {
  readonly handler: GuardedHandler;
  /** Undefined for a request-scoped listener, which cannot be called. */
  readonly call: HandlerCall | undefined;
}

/** By consumer, then by event type. */
type Listeners = ReadonlyMap<string, ReadonlyMap<string, Listener>>;

/** The `@OnOutboxEvent` handlers of the application. */
export class InProcessHandlers implements EventHandlers {
  private readonly failures = new ListenerFailureLog();
  private listeners: Listeners | undefined;
  private createdSlots: ListenerSlots | undefined;

  constructor(
    private readonly handlers: InboxHandlers,
    private readonly caller: HandlerCaller,
    private readonly concurrency: number,
  ) {}

  get consumers(): readonly string[] {
    return [...this.prepare().keys()];
  }

  /** The dispatcher may have needed them earlier, and a unit test may never start its module. */
  onApplicationBootstrap(): void {
    this.prepare();
  }

  slots(): ListenerSlots {
    this.createdSlots ??= new ListenerSlots(this.concurrency, this.consumers.length);
    return this.createdSlots;
  }

  typesOf(consumer: string): ReadonlySet<string> | undefined {
    const byType = this.prepare().get(consumer);
    return byType && new Set(byType.keys());
  }

  async handle(consumer: string, event: ReceivedEvent, attempt?: HandlerAttempt): Promise<'processed' | 'duplicate'> {
    const { handler, call } = this.prepare().get(consumer)?.get(event.type) ?? {};
    if (handler === undefined || call === undefined) {
      throw new ConfigurationError(
        `no handler of consumer "${consumer}" accepts "${event.type}", or the handler is request-scoped. Put @OnOutboxEvent on a method of a singleton provider.`,
      );
    }
    const context = new InProcessContext(event, attempt);
    try {
      await call(new InboundMessage(handler, dispatcherAsSender(context)), event.payload, context);
    } catch (thrown) {
      const error = this.caller.watch.explain(thrown, handler.where) ?? thrown;
      const isCommitted = context.outcome !== undefined;
      const phrase = isCommitted ? 'interceptor failed after the listener committed' : 'listener failed';
      this.failures.report(phrase, handler.where, event, error);
      if (!isCommitted) throw error;
    }
    if (context.outcome === undefined) {
      throw new ConfigurationError(`${handler.where} was called without its guard, and its event was not recorded.`);
    }
    return context.outcome;
  }

  /** Does all the work that is the same for every event, once. */
  private prepare(): Listeners {
    if (this.listeners !== undefined) return this.listeners;
    this.handlers.register();
    const listeners = new Map<string, Map<string, Listener>>();
    for (const { method, handler } of this.handlers.all) {
      if (!method.isInProcess) continue;
      const instance = this.handlers.instanceOf(method.controller);
      const listener = { handler, call: instance && this.caller.prepare(instance, method) };
      const byType = listeners.get(handler.consumer) ?? new Map<string, Listener>();
      for (const type of handler.types ?? []) byType.set(type, listener);
      listeners.set(handler.consumer, byType);
    }
    this.listeners = listeners;
    return listeners;
  }
}
