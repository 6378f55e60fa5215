import { type ApplyEvent, applyInTransaction } from '../../core/inbox/apply-event.js';
import type { HandlerFailure } from '../../core/inbox/failure.js';
import type { GuardedHandler, InboxServices } from '../../core/inbox/guarded-handler.js';
import { DeliveryError } from '../../core/support/errors.js';
import { LinkedSignal } from '../../core/support/linked-signal.js';
import type { BrokerMessage } from './broker-message.js';

/** A handler has given up without throwing. */
class GaveUpError extends DeliveryError {}

/**
 * Rolls back a broker handler that has given up without throwing: application code has rejected its message, or it has
 * returned after its signal aborted. That signal aborts only a grace period after a shutdown begins or the message is
 * revoked, because a handler that has finished its work would otherwise repeat it.
 */
export class AttemptWatch {
  private readonly rejected = new Set<GuardedHandler>();
  private given: LinkedSignal | undefined;
  private hasEnded = false;
  private revoked: AbortSignal | undefined;

  /** A standalone microservice closes its server before its modules, so that also counts as a shutdown. */
  constructor(
    private readonly inbox: InboxServices,
    private readonly broker: Pick<BrokerMessage, 'closing' | 'revoked'> = {},
    private readonly applyEvent: ApplyEvent = applyInTransaction,
  ) {}

  /** Forgets the earlier attempts. One that begins after the message was revoked tests for an outage, and has its own grace period. */
  begin(): void {
    this.rejected.clear();
    this.given?.unlink();
    this.given = undefined;
    this.hasEnded = false;
    this.revoked = this.broker.revoked?.aborted ? AbortSignal.abort() : this.broker.revoked;
  }

  /** Has no effect on a handler that has already returned. */
  reject(handlers: readonly GuardedHandler[]): void {
    for (const handler of handlers) this.rejected.add(handler);
  }

  /**
   * A handler that never asks for the signal may finish at any time. Each attempt has its own signal, because many clients
   * never remove their listener from it.
   */
  takeSignal(): AbortSignal {
    const { shutdown } = this.inbox;
    const sources = this.hasEnded ? [] : shutdown.signalsWith(this.revoked ?? this.broker.closing);
    this.given ??= new LinkedSignal(sources.map((source) => shutdown.afterGrace(source)));
    return this.given.signal;
  }

  /** Call it after the last attempt, whose signal would otherwise stay in memory. */
  end(): void {
    this.hasEnded = true;
    this.given?.unlink();
  }

  readonly apply: ApplyEvent = (handler, event, call) =>
    this.applyEvent(handler, event, async (input) => {
      this.throwIfRejected(handler);
      const result = await call(input);
      this.throwIfRejected(handler);
      if (!this.given?.signal.aborted) return result;
      throw new GaveUpError(`${handler.where} returned after its signal had aborted.`);
    });

  /** Makes these errors count as the handler's, so that they cost no attempt during a shutdown. */
  attribute(failure: HandlerFailure): HandlerFailure {
    return failure.error instanceof GaveUpError ? { ...failure, isFromHandler: true } : failure;
  }

  private throwIfRejected(handler: GuardedHandler): void {
    if (!this.rejected.has(handler)) return;
    throw new GaveUpError(
      `Application code rejected the message of ${handler.where}, so the attempt was rolled back. Throw the cause instead, or NonRetryableError to park the message at once.`,
    );
  }
}
