import type { EventHeaders } from './envelope.js';

/** An event as a consumer receives it. Optional fields depend on the producer. */
export interface ReceivedEvent {
  /** The stable event id, which the consumer uses to detect duplicates. */
  readonly id: string;
  /** The producer (CloudEvents `source`). */
  readonly source: string;
  readonly type: string;
  readonly payload: unknown;
  /** Set by a source whose payload differs between deliveries. A duplicate must match this instead of the payload. */
  readonly stableContent?: unknown;
  readonly headers: EventHeaders;
  readonly version: number;
  readonly aggregateType: string | undefined;
  readonly aggregateId: string | undefined;
  /** Position among the ordered events of its aggregate, from 1 without gaps. */
  readonly sequence: bigint | undefined;
  readonly createdAt: Date | undefined;
}
