import { keepsOrder, orderingKey } from '../core/event/envelope.js';
import { runIsolated } from '../core/support/background.js';
import { ConfigurationError } from '../core/support/errors.js';
import { untilAborted } from '../core/support/timing.js';
import { type Dead, held, outcomeOfThrown, type PublishOutcome } from '../core/transport/publish-outcome.js';
import type { OutgoingEvent } from '../core/transport/transport.js';
import { isDead } from './cloud-event-message.js';

export interface EncodedEvent<M> {
  readonly event: OutgoingEvent;
  readonly message: M;
}

/** The events to send, and the outcomes of the unsendable events. The transport adds the remaining outcomes. */
interface EncodedBatch<M> {
  readonly encoded: readonly EncodedEvent<M>[];
  readonly outcomes: Map<OutgoingEvent, PublishOutcome>;
}

/** Encodes a batch. If an ordered event cannot be encoded, the later events of its aggregate are held. */
export function encodeBatch<M extends object>(
  batch: readonly OutgoingEvent[],
  encode: (event: OutgoingEvent) => M | Dead,
): EncodedBatch<M> {
  const outcomes = new Map<OutgoingEvent, PublishOutcome>();
  const stopped = new Set<string>();
  const encoded: EncodedEvent<M>[] = [];
  for (const event of batch) {
    const key = orderedKey(event);
    const result = key !== undefined && stopped.has(key) ? held : tryEncoding(event, encode);
    if ('kind' in result) {
      if (key !== undefined) stopped.add(key);
      outcomes.set(event, result);
    } else encoded.push(result);
  }
  return { encoded, outcomes };
}

/** `encode` calls the user's routing functions. What they throw concerns this event only. */
function tryEncoding<M>(
  event: OutgoingEvent,
  encode: (event: OutgoingEvent) => M | Dead,
): EncodedEvent<M> | PublishOutcome {
  try {
    const message = runIsolated(() => encode(event));
    return isDead(message) ? message : { event, message };
  } catch (error) {
    return outcomeOfThrown(error, "a function in the transport's options threw");
  }
}

/** Whether none of the sent events got a response, which suggests that the connection is dead. */
export function isSilent<M>({ encoded, outcomes }: EncodedBatch<M>): boolean {
  return encoded.length > 0 && encoded.every(({ event }) => !outcomes.has(event));
}

/** The aggregate's key; undefined for unordered events: they neither hold others nor are held. */
export function orderedKey({ envelope }: OutgoingEvent): string | undefined {
  return keepsOrder(envelope) ? orderingKey(envelope.aggregateType, envelope.aggregateId) : undefined;
}

type Outcomes = Promise<readonly PublishOutcome[]>;

/** Runs a transport's `encode` option on a batch, and passes on the events that can be sent, with the result in `custom`. */
export type Encoding<M> = (
  batch: readonly OutgoingEvent[],
  signal: AbortSignal,
  publish: (events: readonly (OutgoingEvent & { readonly custom?: M })[]) => Outcomes,
) => Outcomes;

const UNFINISHED: PublishOutcome = { kind: 'retry', error: 'the "encode" function did not finish in time.' };

export function resolveEncoding<M extends object>(
  transport: string,
  encode: ((event: OutgoingEvent) => unknown) | undefined,
  check: (result: unknown, event: OutgoingEvent) => M | Dead,
): Encoding<M> {
  if (encode === undefined) return (batch, _, publish) => publish(batch);
  if (typeof encode !== 'function') throw new ConfigurationError(`${transport}: "encode" must be a function.`);
  return async (batch, signal, publish) => {
    if (signal.aborted) return batch.map(() => held);
    const results = new Map<OutgoingEvent, unknown>();
    const errors = new Map<OutgoingEvent, unknown>();
    const running = batch.map(async (event) => {
      try {
        results.set(event, await runIsolated(() => encode(event)));
      } catch (error) {
        errors.set(event, error);
      }
    });
    await untilAborted(Promise.all(running), signal, () => undefined);
    if (signal.aborted) return batch.map((event) => (results.has(event) || errors.has(event) ? held : UNFINISHED));
    const { encoded, outcomes } = encodeBatch(batch, (event) => {
      if (errors.has(event)) throw errors.get(event);
      const custom = check(results.get(event), event);
      return isDead(custom) ? custom : { ...event, custom };
    });
    const sent = encoded.length === 0 ? [] : [...(await publish(encoded.map(({ message }) => message)))];
    return batch.map((event) => outcomes.get(event) ?? sent.shift() ?? held);
  };
}
