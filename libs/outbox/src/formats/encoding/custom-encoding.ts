import { runIsolated } from '../../core/support/background.js';
import { ConfigurationError } from '../../core/support/errors.js';
import { untilAborted } from '../../core/support/timing.js';
import { type Dead, held, type PublishOutcome } from '../../core/transport/publish-outcome.js';
import type { OutgoingEvent } from '../../core/transport/transport.js';
import { isDead } from '../cloud-event-message.js';
import { encodeBatch } from '../encode-batch.js';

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
