import type { FailedMessageStore } from '../../brokers/shared/parking/failed-message-store.js';
import type { ParkedMessage } from '../../brokers/shared/parking/parked-rows.js';
import type { ReceivedEvent } from '../../core/event/envelope.js';
import { readUncommitted } from '../../core/inbox/routes/uncommitted-event.js';
import { peekHeaders, peekMessage } from '../../formats/read-message.js';

/** A list parses no larger body, because it would block the event loop. */
const MAX_PARSED_BYTES = 256 * 1024;

/** A parked message without its body and headers, which may be confidential. */
export interface ListedMessage extends Omit<ParkedMessage, 'body' | 'headers'> {
  readonly bytes: number;
  /** Both are undefined if the message has no aggregate, or if only its handler's source can read it. */
  readonly aggregateType: string | undefined;
  readonly aggregateId: string | undefined;
}

/** The oldest parked messages that hold an aggregate, and how many there are in all. */
export interface Holders {
  readonly holders: readonly ListedMessage[];
  readonly total: number;
}

export function toListed(message: ParkedMessage): ListedMessage {
  const { body, headers: _headers, ...rest } = message;
  const { aggregateType, aggregateId } = eventOf(message) ?? {};
  return { ...rest, bytes: body.length, aggregateType, aggregateId };
}

export async function listHolders(store: Pick<FailedMessageStore, 'holds' | 'list'>, limit: number): Promise<Holders> {
  const { holders, total } = await store.holds.holders(undefined, limit);
  const messages = total === 0 ? [] : await store.list({ ids: holders.map(({ id }) => id) }, limit);
  return { holders: messages.map(toListed), total };
}

/** Drops the holders that are known to be of another aggregate. Undefined if none is left. */
export function holdersOf(
  aggregate: Partial<Pick<ListedMessage, 'aggregateType' | 'aggregateId'>>,
  { holders, total }: Holders,
): Holders | undefined {
  const kept = holders.filter((holder) =>
    (['aggregateType', 'aggregateId'] as const).every(
      (key) => aggregate[key] === undefined || holder[key] === undefined || holder[key] === aggregate[key],
    ),
  );
  const left = total - (holders.length - kept.length);
  return left === 0 ? undefined : { holders: kept, total: left };
}

/** What a holder blocks, as a sentence without its period. */
export function describeBlockage({ id, consumer, followers, aggregateType, aggregateId }: ListedMessage): string {
  const aggregate = aggregateId === undefined ? 'its aggregate' : `${aggregateType} ${aggregateId}`;
  return `Parked message ${id} blocks ${aggregate} at consumer ${consumer}, with ${followers ?? 0} waiting`;
}

/** The table has only a digest of the aggregate, so its name is read from the message. */
function eventOf(message: ParkedMessage): ReceivedEvent | undefined {
  const ofHeaders = peekHeaders(message);
  if (ofHeaders?.aggregateId !== undefined || message.body.length > MAX_PARSED_BYTES) return ofHeaders;
  return readUncommitted(message)?.event ?? peekMessage(message);
}
