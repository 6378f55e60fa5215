import type { FieldPath } from './sensitive/sensitive.decorator.js';

export const EVENT_QUEUE = Symbol.for('nestjs-transactional-outbox:event-queue');

/** An event that the inbox has received, for the dispatcher to deliver to one listener. */
export interface QueuedEvent {
  readonly destination: string;
  readonly type: string;
  readonly aggregateType: string;
  readonly aggregateId: string;
  readonly isOrdered: boolean;
  /** JSON text that PostgreSQL's `jsonb` can hold. */
  readonly payload: string;
  /** Where `payload` has sensitive values. */
  readonly sensitivePaths?: readonly FieldPath[];
  /** Another event with this digest is not stored within `windowMs`. */
  readonly dedupe: { readonly digest: Buffer; readonly windowMs: number };
}

/** The inbox's access to an outbox of the same application. */
export interface EventQueue {
  /** Token of the outbox's DataSource. An inbox prefers the outbox on its own. */
  readonly dataSource?: unknown;
  /** Whether the outbox has an in-process destination with this name. */
  delivers(destination: string): boolean;
  /** Resolves after the commit, with false for a duplicate. */
  add(event: QueuedEvent): Promise<boolean>;
  /**
   * Deletes the received events of an aggregate, in the current transaction if there is one. `unattributed` counts
   * received events without an aggregate.
   */
  erase(
    request: Readonly<Record<'aggregateType' | 'aggregateId' | 'by' | 'reason', string>> & {
      readonly dryRun?: boolean;
    },
  ): Promise<{ readonly events: number; readonly unattributed?: number }>;
}
