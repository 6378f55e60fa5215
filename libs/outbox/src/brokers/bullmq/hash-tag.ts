import { type Unreachable, withCause } from '../../core/transport/publish-outcome.js';

/** Redis hashes the text between the first `{` and the next `}`, unless it is empty. */
const HASH_TAG = /^[^{]*\{[^}]+\}/;

/** Neither error is structured: Redis's reply, and the plain Error of ioredis with automatic pipelining. */
const CROSS_SLOT = /^(CROSSSLOT|All the keys in a pipeline command should belong to the same slot)/;

/**
 * The outcome if Redis rejected a job because the keys of its queue are in different slots, which fails every job. The
 * error decides, not the kind of client: a proxy can hide a cluster, and some servers only emulate one.
 */
export function missingHashTag(
  error: unknown,
  { prefix, queue }: { readonly prefix: string; readonly queue: string },
): Unreachable | undefined {
  const isCrossSlot = error instanceof Error && CROSS_SLOT.test(error.message);
  if (!isCrossSlot || HASH_TAG.test(`${prefix}:${queue}`)) return undefined;
  const text = `on Redis Cluster, the queue "${queue}" needs a hash tag that keeps its keys in one slot. Set prefix: '{${queue}}' in BullmqTransport and in the queue's workers.`;
  return withCause({ kind: 'unreachable', error: text }, error);
}
