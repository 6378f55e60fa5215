import { ConfigurationError } from '../../../errors/index.js';
import type { EventHandlers, HandlerAttempt, ReceivedEvent } from '../../../event/index.js';
import type { InboxHandlers } from '../../nest/discovery/inbox-handlers.js';
import type { HandlerCaller } from '../../nest/handler-caller.js';
import { InProcessContext } from './in-process-context.js';
import { ListenerFailureLog } from './listener-failure-log.js';
import { ListenerSlots } from './listener-slots.js';

/** The `@OnOutboxEvent` handlers of the application. */
export class InProcessHandlers implements EventHandlers {
  private readonly failures = new ListenerFailureLog();
  private createdSlots: ListenerSlots | undefined;

  constructor(
    private readonly handlers: InboxHandlers,
    private readonly caller: HandlerCaller,
    private readonly concurrency: number,
  ) {}

  get consumers(): readonly string[] {
    return [...new Set(this.handlers.inProcess.map(({ handler }) => handler.consumer))];
  }

  slots(): ListenerSlots {
    // The consumers are not known until the application has started.
    this.createdSlots ??= new ListenerSlots(this.concurrency, this.consumers.length);
    return this.createdSlots;
  }

  typesOf(consumer: string): ReadonlySet<string> | undefined {
    const own = this.handlers.inProcess.filter(({ handler }) => handler.consumer === consumer);
    return own.length === 0 ? undefined : new Set(own.flatMap(({ handler }) => [...(handler.types ?? [])]));
  }

  async handle(consumer: string, event: ReceivedEvent, attempt?: HandlerAttempt): Promise<'processed' | 'duplicate'> {
    const found = this.handlers.inProcess.find(
      ({ handler }) => handler.consumer === consumer && handler.types?.has(event.type),
    );
    const instance = found === undefined ? undefined : this.handlers.instanceOf(found.method.controller);
    if (found === undefined || instance === undefined) {
      throw new ConfigurationError(
        `no handler of consumer "${consumer}" accepts "${event.type}", or the handler is request-scoped. Put @OnOutboxEvent on a method of a singleton provider.`,
      );
    }
    const context = new InProcessContext(event, attempt);
    try {
      await this.caller.call(instance, found.method, event.payload, context);
    } catch (error) {
      const isCommitted = context.outcome !== undefined;
      this.failures.report(
        isCommitted ? 'interceptor failed after the listener committed' : 'listener failed',
        found.method.where,
        event,
        error,
      );
      if (!isCommitted) throw error;
    }
    if (context.outcome === undefined) {
      throw new ConfigurationError(
        `${found.method.where} was called without its guard, and its event was not recorded.`,
      );
    }
    return context.outcome;
  }
}
