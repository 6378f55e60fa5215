import { Logger } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { InboxRefusedError } from '../../support/errors/inbox-errors.js';
import { NonRetryableError } from '../../support/errors/retry-control.js';
import { ConfigurationError } from '../../support/errors/startup-errors.js';
import { wallClockMs } from '../../support/runtime/clock.js';
import { logLine } from '../../support/runtime/log-line.js';
import type { InboxTelemetry } from '../../telemetry/inbox-telemetry.js';
import type { InboxMessage } from '../inbox-message.js';
import type { InboxStore } from '../store/inbox-store.js';
import { ageOf, type EventAge, positionAfter } from './event-age.js';
import { type Position, positionOf } from './position.js';

const PARKING_REASONS: Readonly<Record<Exclude<EventAge, 'next'>, string>> = {
  older: 'is stale',
  reused: 'is new but reuses a sequence, as if its producer was restored',
  unknown: 'may be stale, or its producer was restored',
};

/** @throws ConfigurationError */
export function requireStalePolicy(consumer: string, onStale: unknown): void {
  if (onStale === undefined || onStale === 'skip' || onStale === 'park') return;
  throw new ConfigurationError(
    `Consumer "${consumer}": "onStale" is ${JSON.stringify(onStale)}; use 'skip' or 'park'.`,
  );
}

/** Applies `onStale`. Only an event that is older than an applied one is skipped; any other is applied or parked. */
export class StaleEvents {
  private readonly logger = new Logger('Inbox');
  private readonly startedAtMs = wallClockMs();

  constructor(
    private readonly store: InboxStore,
    private readonly telemetry: InboxTelemetry,
  ) {}

  /**
   * Records the event's position in the handler's transaction, and returns whether to skip the event.
   *
   * @throws NonRetryableError for an event that must be parked.
   */
  async skips(manager: EntityManager, { consumer, event, onStale }: InboxMessage): Promise<boolean> {
    requireStalePolicy(consumer, onStale);
    const position = requirePosition(event);
    if (position === undefined) return false;
    const { aggregate, sequence } = position;
    const stamp = { sequence, createdAtMs: timeOf(event) };
    const applied = await this.store.lockPosition(manager, { consumer, aggregate });
    const age = ageOf(stamp, applied, this.startedAtMs);
    const fields = { consumer, id: event.id, type: event.type, sequence: String(sequence) };

    if (age === 'reused') {
      this.telemetry.reusedSequence(consumer);
      this.logger.warn(logLine('producer reused a sequence', { ...fields, applied: String(applied.sequence) }));
    }
    if (age === 'next' || (age === 'reused' && (onStale === 'skip' || sequence === applied.sequence))) {
      await this.store.savePosition(manager, { consumer, aggregate }, positionAfter(stamp, applied));
      return false;
    }
    if (age === 'older' && onStale === 'skip') {
      this.logger.warn(logLine('stale event skipped', fields));
      return true;
    }
    throw new NonRetryableError(
      `Event ${event.id} (sequence ${sequence}) ${PARKING_REASONS[age]}: consumer "${consumer}" has applied sequence ${applied.sequence} of ${event.aggregateType} ${event.aggregateId}. Reconcile it manually, then discard it.`,
    );
  }
}

/** Undefined for a missing or invalid time. A caller of `process()` may pass the text of a parsed message. */
function timeOf({ createdAt }: InboxMessage['event']): number | undefined {
  const ms = new Date(createdAt ?? Number.NaN).getTime();
  return Number.isNaN(ms) ? undefined : ms;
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
