import { createHash } from 'node:crypto';
import { Logger } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { ConfigurationError, InboxRefusedError, NonRetryableError } from '../../../errors/index.js';
import { logLine } from '../../../runtime/index.js';
import type { InboxStore } from '../../../store/inbox/index.js';
import type { InboxMessage } from '../inbox-message.js';
import { type Position, positionOf } from './position.js';

/** @throws ConfigurationError */
export function requireStalePolicy(consumer: string, onStale: unknown): void {
  if (onStale === undefined || onStale === 'skip' || onStale === 'park') return;
  throw new ConfigurationError(
    `Consumer "${consumer}": "onStale" is ${JSON.stringify(onStale)}; use 'skip' or 'park'.`,
  );
}

/**
 * Records the event's sequence in the handler's transaction, and returns whether to skip the event.
 *
 * @throws NonRetryableError for a stale event that must be parked.
 */
export async function skipsAsStale(
  store: InboxStore,
  manager: EntityManager,
  { consumer, event, onStale }: InboxMessage,
): Promise<boolean> {
  requireStalePolicy(consumer, onStale);
  const position = requirePosition(event);
  if (position === undefined) return false;
  const { aggregate, sequence } = position;
  if (await store.advance(manager, consumer, createHash('sha256').update(aggregate).digest(), sequence)) return false;
  if (onStale === 'park') {
    throw new NonRetryableError(
      `Event ${event.id} (sequence ${sequence}) is stale: consumer "${consumer}" has applied a later event of ${event.aggregateType} ${event.aggregateId}. Reconcile it manually, then discard it.`,
    );
  }
  new Logger('Inbox').warn(
    logLine('stale event skipped', { consumer, id: event.id, type: event.type, sequence: String(sequence) }),
  );
  return true;
}

/** Callers of `process()` pass their own objects, whose ids and sequences may be numbers or text. */
function requirePosition(event: InboxMessage['event']): Position | undefined {
  const [source, aggregateType, aggregateId, sequence] = [
    event.source,
    event.aggregateType,
    event.aggregateId,
    event.sequence,
  ].map((value) => value?.toString());
  if (sequence === undefined) return undefined;
  if (!/^\d+$/.test(sequence)) throw new InboxRefusedError('the sequence is not a non-negative integer.', 400);
  return positionOf({ source: source ?? '', aggregateType, aggregateId, sequence: BigInt(sequence) });
}
