/** String metadata of an event, such as the trace context, tenant or correlation id. */
export type EventHeaders = Readonly<Record<string, string>>;

/** An event with its metadata. The id is the same in every retry and redrive. */
export interface EventEnvelope {
  /** UUID version 7, lower case. */
  readonly id: string;
  /** Event type, for example `order.placed`; at most 255 characters. */
  readonly type: string;
  /** The aggregate type, for example `order`; at most 255 characters. */
  readonly aggregateType: string;
  /** The aggregate id, which forms the ordering key together with the aggregate type. At most 255 characters. */
  readonly aggregateId: string;
  readonly payload: unknown;
  readonly headers: EventHeaders;
  /** Version of the payload's shape, from 1. */
  readonly version: number;
  /** Position among the ordered events of this aggregate, from 1 without gaps; undefined for unordered types. */
  readonly sequence: bigint | undefined;
  /** Database time at which the row was written. */
  readonly createdAt: Date;
}
