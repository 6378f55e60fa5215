import { createHash } from 'node:crypto';
import { Logger } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { ConfigurationError, NonRetryableError } from '../../errors/index.js';
import { logLine } from '../../runtime/index.js';
import type { InboxStore } from '../../store/inbox/index.js';
import type { InboxMessage } from '../pipeline/inbox-message.js';
import { positionOf } from './position.js';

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
  const position = positionOf(event);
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
