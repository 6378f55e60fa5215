import { Logger } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { keepsOrder, type ReceivedEvent } from '../event/envelope.js';
import { allowsOutOfOrder, StaleEventError } from '../event/out-of-order.js';
import { ConfigurationError, InboxRefusedError, NonRetryableError } from '../support/errors.js';
import { logLine } from '../support/log-text.js';
import { wallClockMs } from '../support/timing.js';
import type { InboxTelemetry } from '../telemetry/inbox-telemetry.js';
import type { InboxMessage } from './inbox-message.js';
import type { AppliedPosition } from './store/applied-position.js';
import type { InboxStore } from './store/inbox-store.js';

const PARKING_REASONS: Readonly<Record<Exclude<EventAge, 'next'>, string>> = {
  older: 'is stale',
  reused: 'is new but reuses a sequence, as if its producer was restored',
  unknown: 'may be stale, or its producer was restored',
};

export function requireStalePolicy(consumer: string, onStale: unknown): void {
  if (onStale === undefined || onStale === 'skip' || onStale === 'park' || onStale === 'apply') return;
  throw new ConfigurationError(
    `Consumer "${consumer}": "onStale" is ${JSON.stringify(onStale)}; use 'skip', 'park' or 'apply'.`,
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
  async skips(
    manager: EntityManager,
    { consumer, event, onStale, isDelivery }: InboxMessage,
    { aggregate, sequence }: Position,
  ): Promise<boolean> {
    const stamp = { sequence, createdAtMs: timeOf(event) };
    const applied = await this.store.lockPosition(manager, { consumer, aggregate });
    const age = ageOf(stamp, applied, this.startedAtMs);
    const fields = { consumer, id: event.id, type: event.type, sequence: String(sequence) };

    if (age === 'reused') {
      this.telemetry.reusedSequence(consumer);
      this.logger.warn(logLine('producer reused a sequence', { ...fields, applied: String(applied.sequence) }));
    }
    const isAllowed = allowsOutOfOrder(event);
    if (age === 'next' || (age === 'reused' && (onStale !== 'park' || isAllowed || sequence === applied.sequence))) {
      await this.store.savePosition(manager, { consumer, aggregate }, positionAfter(stamp, applied));
      return false;
    }
    if (age === 'older' && onStale === 'skip') {
      this.logger.warn(logLine('stale event skipped', fields));
      return true;
    }
    if (isAllowed) return false;
    const finding = `Event ${event.id} (sequence ${sequence}) ${PARKING_REASONS[age]}: consumer "${consumer}" has applied sequence ${applied.sequence} of ${event.aggregateType} ${event.aggregateId}.`;
    if (age === 'older' && isDelivery) throw new StaleEventError(finding);
    const step = 'Reconcile it, then discard it or redrive it with --allow-out-of-order.';
    throw new NonRetryableError(`${finding} ${step}`, { problems: [`the event ${PARKING_REASONS[age]}. ${step}`] });
  }
}

/** Undefined for a missing or invalid time. A caller of `process()` may pass the text of a parsed message. */
function timeOf({ createdAt }: InboxMessage['event']): number | undefined {
  const ms = new Date(createdAt ?? Number.NaN).getTime();
  return Number.isNaN(ms) ? undefined : ms;
}

/**
 * The position by which an event is compared with the applied ones, or undefined if it is not. By default, that needs an event
 * that keeps its order. Callers of `process()` pass their own objects, whose ids and sequences may be numbers or text.
 */
export function positionToCheck({ consumer, event, onStale }: InboxMessage): Position | undefined {
  requireStalePolicy(consumer, onStale);
  if (event.sequence == null || onStale === 'apply' || (onStale === undefined && event.isOrdered === false)) {
    return undefined;
  }
  const [source = '', aggregateType, aggregateId, sequence = ''] = [
    event.source,
    event.aggregateType,
    event.aggregateId,
    event.sequence,
  ].map((value) => value?.toString());
  if (!/^\d+$/.test(sequence)) {
    if (onStale === undefined) return undefined;
    throw new InboxRefusedError('the sequence is not a non-negative integer.', 400);
  }
  // Without an aggregate type, a CloudEvent's `sequence` can mean anything.
  const aggregate = aggregateOf({ source, aggregateType, aggregateId });
  return aggregate === undefined ? undefined : { aggregate, sequence: BigInt(sequence) };
}

/** The place of an ordered event among the events of its aggregate. */
interface Position {
  /** Includes the producer, because each one numbers its own aggregates. Its digest is stored: keep the format. */
  readonly aggregate: string;
  readonly sequence: bigint;
}

/** Identifies the aggregate of an event that must wait for the earlier ones. Undefined for any other event. */
export function orderedAggregateOf(event: Partial<ReceivedEvent> | undefined): string | undefined {
  return event !== undefined && keepsOrder(event) ? aggregateOf(event) : undefined;
}

function aggregateOf({ source, aggregateType, aggregateId }: Partial<ReceivedEvent>): string | undefined {
  if (!aggregateType || aggregateId === undefined) return undefined;
  return JSON.stringify([producerOf(source), aggregateType, aggregateId]);
}

/** Cuts off the offset that follows a Debezium record's source. A CloudEvents source is a URI and has no space. */
export function producerOf(source: string | undefined): string | undefined {
  return source?.split(', ')[0];
}

/** The fields by which ordered events are compared. */
interface EventStamp {
  readonly sequence: bigint;
  readonly createdAtMs: number | undefined;
}

/**
 * How an event relates to those that were applied.
 *
 * - `next`: its sequence is not lower.
 * - `reused`: it was created later, but its sequence is not higher, so the producer's numbering went back.
 * - `older`: its sequence is lower, and it was not created later.
 * - `unknown`: it may be older or new.
 */
type EventAge = 'next' | 'reused' | 'older' | 'unknown';

/** @param startedAtMs when this process started; a position without a time is presumed to date from then. */
function ageOf({ sequence, createdAtMs }: EventStamp, applied: AppliedPosition, startedAtMs: number): EventAge {
  const isLower = sequence < applied.sequence;
  if (createdAtMs === undefined) return isLower ? 'older' : 'next';

  // Sequences from before a restore cannot be compared with those after it.
  const { restore } = applied;
  if (restore !== undefined && createdAtMs < restore.beforeMs) {
    const precedesLost = sequence <= restore.lostSequence && createdAtMs <= restore.afterMs;
    return isLower || precedesLost ? 'older' : 'unknown';
  }

  if (applied.createdAtMs === undefined) {
    if (!isLower) return 'next';
    return createdAtMs > startedAtMs ? 'unknown' : 'older';
  }
  if (sequence <= applied.sequence && createdAtMs > applied.createdAtMs) return 'reused';
  return isLower ? 'older' : 'next';
}

/** The position after an event that is `next` or `reused` was applied. */
function positionAfter({ sequence, createdAtMs }: EventStamp, applied: AppliedPosition): AppliedPosition {
  if (createdAtMs === undefined || applied.createdAtMs === undefined) {
    return { sequence, createdAtMs, restore: applied.restore };
  }
  const restore =
    sequence <= applied.sequence && createdAtMs > applied.createdAtMs
      ? { lostSequence: applied.sequence, afterMs: applied.createdAtMs, beforeMs: createdAtMs }
      : applied.restore;
  return { sequence, createdAtMs: Math.max(createdAtMs, applied.createdAtMs), restore };
}
