import type { ExecutionContext } from '@nestjs/common';
import { ConfigurationError, describeError, InboxRefusedError } from '../../errors/index.js';
import type { ReceivedEvent } from '../../event/index.js';
import type { InboxTelemetry } from '../../telemetry/index.js';
import { Delivery, findDelivery, letIn, PassingDelivery, RefusedDelivery } from '../core/delivery.js';
import type { GuardedHandler, GuardedHandlers } from '../core/guarded-handler.js';
import type { InboundProtocol } from '../core/inbound-protocol.js';
import type { InboxService } from '../core/inbox.service.js';
import { type Refusal, StoppedMessageError } from '../core/refusal.js';
import { reportRefusal } from '../core/report-refusal.js';
import { isRealType } from '../sources/read-message.js';

/** Where messages come into one inbox. The guard of every handler finds it here. */
export class InboxEntrance {
  constructor(
    private readonly handlers: GuardedHandlers,
    private readonly service: InboxService,
    /** By type of the execution context, for example `http`. */
    private readonly protocols: ReadonlyMap<string, InboundProtocol>,
    private readonly telemetry: InboxTelemetry,
  ) {}

  /** The handler that Nest is about to call; undefined when it belongs to another inbox, or to none. */
  handlerOf(context: ExecutionContext): GuardedHandler | undefined {
    return this.handlers.find(context.getClass(), context.getHandler());
  }

  /** Retries or parks a broker message that a guard or interceptor of the application stopped. */
  async fail(context: ExecutionContext, handler: GuardedHandler, cause: unknown): Promise<unknown> {
    if (findDelivery(context) === undefined) this.admit(context, handler);
    const error = new StoppedMessageError(
      `A guard or interceptor stopped the message before ${handler.where}: ${describeError(cause)}. If it is meant for HTTP, skip it when context.getType() !== 'http'.`,
      cause,
    );
    // This is the path of a failed handler, so duplicates and events of other types are still acknowledged.
    return findDelivery(context)?.apply(context, () => Promise.reject(error));
  }

  /** Reads the message and leaves it for the interceptor. @throws what the protocol makes of a refusal. */
  admit(context: ExecutionContext, handler: GuardedHandler): void {
    const protocol = this.protocols.get(context.getType());
    if (protocol === undefined) {
      throw new ConfigurationError(
        `${handler.where} is guarded by InboxGuard in a context of type "${context.getType()}". The supported types are: ${[...this.protocols.keys()].join(', ')}.`,
      );
    }
    this.enter(context, handler, protocol, () => protocol.read(context, handler.source?.()));
  }

  /** The guard is synchronous, so the interceptor waits for the verification before anything is recorded. */
  private enterLater(
    context: ExecutionContext,
    handler: GuardedHandler,
    protocol: InboundProtocol,
    reading: Promise<ReceivedEvent>,
  ): void {
    const settled = Promise.allSettled([reading]);
    letIn(context, {
      apply: async (...call) => {
        const [result] = await settled;
        this.enter(context, handler, protocol, () => {
          if (result.status === 'rejected') throw result.reason;
          return result.value;
        });
        return findDelivery(context)?.apply(...call);
      },
    });
  }

  private enter(
    context: ExecutionContext,
    handler: GuardedHandler,
    protocol: InboundProtocol,
    read: () => ReceivedEvent | Promise<ReceivedEvent>,
  ): void {
    let event: ReceivedEvent | undefined;
    try {
      const reading = read();
      if ('then' in reading) {
        this.enterLater(context, handler, protocol, reading);
        return;
      }
      event = reading;
      if (!takes(handler, event)) {
        // A provider sends all types to one endpoint, and disables an endpoint that keeps failing.
        if (protocol.refusesAtTheDoor && handler.source === undefined) throw notTaken(handler, event);
        if (!isRealType(event.type)) throw untyped();
        letIn(context, new PassingDelivery(handler, protocol));
        return;
      }
    } catch (error) {
      reportRefusal(error, handler, event);
      this.telemetry.refused(handler.consumer, error);
      const refusal: Refusal = { error, handler, event };
      if (protocol.refusesAtTheDoor) protocol.refuse(context, refusal);
      letIn(context, new RefusedDelivery(refusal, protocol));
      return;
    }
    letIn(context, new Delivery(event, handler, this.service, protocol));
  }
}

function takes({ types }: GuardedHandler, { type }: ReceivedEvent): boolean {
  return types === undefined || types.has(type);
}

function untyped(): InboxRefusedError {
  return new InboxRefusedError(
    'the message has no event type, and the handler accepts only certain types. With a source, return "type" from "map" or "read". For Debezium, add "type:header:eventType" to "table.fields.additional.placement".',
    400,
  );
}

function notTaken({ consumer }: GuardedHandler, { type }: ReceivedEvent): InboxRefusedError {
  return new InboxRefusedError(
    `consumer "${consumer}" does not accept events of type ${JSON.stringify(type)} in this handler.`,
    422,
  );
}
