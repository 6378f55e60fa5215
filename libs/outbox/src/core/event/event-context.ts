import { type ReceivedEvent, runCausedBy } from './envelope.js';

/** Calls `work` synchronously, in the async context of one event. */
export type EnterContext = <T>(work: () => Promise<T>) => Promise<T>;

/** By the headers of an event, which a shallow copy of its envelope shares. */
const contexts = new WeakMap<object, EnterContext>();

/** Gives an event of a batch its own context, until the returned function is called. */
export function keepContext({ headers }: ReceivedEvent, enter: EnterContext): () => void {
  contexts.set(headers, enter);
  return () => contexts.delete(headers);
}

/**
 * Runs the part of a batch listener's work that belongs to one event, which becomes the cause of what `work` emits. With
 * `batch.isolate`, it also runs in that event's trace, and in the context that `aroundHandler` has restored for it.
 *
 * @param envelope an element of `@InboxEnvelope()`.
 */
export function runForEvent<T>(envelope: ReceivedEvent, work: () => T | Promise<T>): Promise<T> {
  const run = (): Promise<T> => runCausedBy(envelope, async () => work());
  return contexts.get(envelope.headers)?.(run) ?? run();
}
