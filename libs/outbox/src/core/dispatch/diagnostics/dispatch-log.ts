import type { Logger } from '@nestjs/common';
import { maskText } from '../../event/sensitive.js';
import { valuesToMask } from '../../event/values-to-mask.js';
import { describeError, logLine, suggestedCommand } from '../../support/log-text.js';
import { LogThrottle } from '../../support/log-throttle.js';
import { monotonicMs } from '../../support/timing.js';
import type { CallFailure } from '../retry/retry-rule.js';
import type { Claim, ClaimedDelivery, Rescheduled, WaitingRetries } from '../store/delivery-store.js';
import type { Receiver } from '../store/receiver-store.js';
import { heldBackAdvice } from './held-back.js';

/** Later attempts share a throttle, which bounds the lines of a schedule with many quick attempts. */
const SEPARATELY_LOGGED_ATTEMPTS = 12;

/** Writes the log lines of one destination. An outage is logged once, however long it lasts. */
export class DispatchLog {
  /** Whether the most recent query failed. */
  isDatabaseDown = false;
  private isPausedByOperator = false;
  private hasExplainedBlock = false;
  private readonly retries = new LogThrottle();
  private readonly holders = new LogThrottle();
  private respondedAt = Number.NEGATIVE_INFINITY;
  private failedAt = Number.NEGATIVE_INFINITY;

  constructor(
    private readonly logger: Logger,
    private readonly destination: string,
    private readonly quotedSchema?: string,
  ) {}

  /**
   * Runs a query, and logs when the database becomes unavailable or available again. Connections fail and recover one
   * by one, so a query is ignored if one with the opposite result has finished since it started.
   *
   * @throws the error of the query. The caller need not log it.
   */
  async withAvailability<T>(action: 'claim' | 'finalize' | 'breaker', query: () => Promise<T>): Promise<T> {
    const requestedAt = monotonicMs();
    try {
      const result = await query();
      this.databaseResponded(requestedAt);
      return result;
    } catch (error) {
      this.databaseFailed(action, error, requestedAt);
      throw error;
    }
  }

  /** @param blockedMs how long the event loop was blocked, if that is a likely cause. The first such line explains it. */
  leaseLost(claim: Claim, count: number, blockedMs?: number): void {
    const line = logLine('lease lost', { ...this.where(), token: claim.token, count });
    const explains = blockedMs !== undefined && !this.hasExplainedBlock;
    this.hasExplainedBlock ||= explains;
    this.logger.warn(explains ? `${line}. ${blockAdvice(blockedMs)}` : line);
  }

  retriesWait({ left, hasMore }: WaitingRetries): void {
    const line = logLine('failed events wait for their next attempt', {
      ...this.where(),
      [hasMore ? 'atLeast' : 'count']: left,
    });
    const command = suggestedCommand(
      ['events', 'retry', '--destination', this.destination, '--reason', 'fixed'],
      this.quotedSchema,
    );
    this.logger.warn(`${line}. If the cause is fixed, run \`npx ${command}\` in the application's folder.`);
  }

  callAbandoned(eventId: string | undefined, error: string): void {
    this.logger.warn(logLine('call abandoned', { ...this.where(), eventId, error }));
  }

  unclassified(eventId: string, attempt: number, error: string): void {
    this.logger.error(logLine('unclassified failure', { ...this.where(), eventId, attempt, error }));
  }

  duplicate(eventId: string | undefined): void {
    this.logger.log(logLine('duplicate delivery acknowledged', { ...this.where(), eventId }));
  }

  /** Throttled for each attempt number, so that a single failing event has all its lines, and a thousand have no more. */
  retryScheduled({ envelope, attempts: attempt }: ClaimedDelivery, { delayMs, error }: Rescheduled): void {
    const admitted = this.retries.admit(Math.min(attempt, SEPARATELY_LOGGED_ATTEMPTS));
    if (admitted === undefined) return;
    const subject = { ...this.where(), eventId: envelope?.id, ...aggregateOf(envelope) };
    const retryInSeconds = Math.round(delayMs / 1000);
    this.logger.warn(logLine('retry scheduled', { ...subject, attempt, retryInSeconds, error, ...admitted }));
  }

  dead(eventId: string | undefined, attempts: number, error: string, envelope?: ClaimedDelivery['envelope']): void {
    this.logger.error(logLine('dead letter', { ...this.where(), eventId, attempts, error, ...aggregateOf(envelope) }));
  }

  /** Each kind of holder has its own throttle, so that routine deferrals do not hide a dead letter. */
  holdsBack(
    kind: 'dead' | 'retried',
    eventId: string | undefined,
    error: string,
    envelope?: ClaimedDelivery['envelope'],
  ): void {
    const admitted = this.holders.admit(kind);
    if (admitted === undefined) return;
    const line = logLine('aggregate blocked', {
      ...this.where(),
      eventId,
      ...aggregateOf(envelope),
      error,
      ...admitted,
    });
    this.logger.warn(`${line}. ${heldBackAdvice(this.destination, this.quotedSchema)}.`);
  }

  unreachable(error: string, pauseMs: number): void {
    this.logger.warn(
      logLine('destination unreachable, circuit breaker open', {
        ...this.where(),
        pauseMs: Math.round(pauseMs),
        error,
      }),
    );
  }

  receiverDown(receiver: Receiver, { isOutage, error }: CallFailure, pauseMs: number | undefined): void {
    const state = isOutage === 'yes' ? 'unreachable' : 'had several failures in a row';
    const effect = pauseMs === undefined ? 'each failure spends an attempt' : 'circuit breaker open';
    const fields = { ...this.where(receiver), pauseMs: pauseMs && Math.round(pauseMs), error };
    this.logger.warn(logLine(`${receiver.kind} ${state}, ${effect}`, fields));
  }

  reachable(receiver: Receiver): void {
    this.logger.log(logLine(`${receiver.kind} reachable again`, this.where(receiver)));
  }

  outcomeRejected(eventId: string | undefined, error: unknown): void {
    const fields = { ...this.where(), eventId, error: describeError(error) };
    this.logger.error(logLine('the database rejected an outcome, so the event is sent again after its lease', fields));
  }

  notePausedByOperator(isPaused: boolean): void {
    if (isPaused === this.isPausedByOperator) return;
    this.isPausedByOperator = isPaused;
    this.logger.log(logLine(`destination ${isPaused ? 'paused' : 'resumed'} by an operator`, this.where()));
  }

  private databaseFailed(action: string, error: unknown, requestedAt: number): void {
    if (requestedAt < this.respondedAt) return;
    this.failedAt = monotonicMs();
    if (this.isDatabaseDown) return;
    this.isDatabaseDown = true;
    this.logger.error(
      logLine('outbox database unavailable, trying again', { ...this.where(), action, error: describeError(error) }),
    );
  }

  private databaseResponded(requestedAt: number): void {
    if (requestedAt < this.failedAt) return;
    this.respondedAt = monotonicMs();
    if (!this.isDatabaseDown) return;
    this.isDatabaseDown = false;
    this.logger.log(logLine('outbox database available again', this.where()));
  }

  private where(receiver?: Receiver): Record<string, string> {
    return { destination: this.destination, ...(receiver && { [receiver.kind]: receiver.name }) };
  }
}

function blockAdvice(blockedMs: number): string {
  return `The event loop was blocked for ${blockedMs} ms, so the lease was not renewed and these events can run twice. Set "leaseMs" to more than twice that time for each listener and destination of this process. The synchronous work of concurrent calls adds up, so a lower "concurrency" shortens the block.`;
}

/** The id is masked if it is also a sensitive value, such as an email address. */
function aggregateOf(envelope: ClaimedDelivery['envelope']): Record<string, string> {
  if (envelope === undefined) return {};
  const { aggregateType, aggregateId, payload } = envelope;
  return { aggregateType, aggregateId: maskText(aggregateId, valuesToMask(payload)) };
}
