import type { EntityManager } from 'typeorm';
import { isCanceled, isInaccessible } from '../database/sql-state.js';
import { HeldEventError } from '../event/out-of-order.js';
import { toPayloadJson } from '../event/payload-json.js';
import {
  checkErasure,
  type EraseFromInbox,
  type ErasureRequest,
  type InboxErasureResult,
} from '../manual-changes/erasure.js';
import { statedLimitOf, unlessAbandoned } from '../support/abandonment.js';
import {
  ConnectionError,
  InboxConflictError,
  InboxUnavailableError,
  NoActiveTransactionError,
  NonRetryableError,
  OutboxError,
} from '../support/errors.js';
import { monotonicMs, waitFor } from '../support/timing.js';
import { schemaErrorFor } from '../support/unready-tables.js';
import type { InboxTelemetry } from '../telemetry/inbox-telemetry.js';
import { isLostToOutage } from '../transaction/connection/connection-state.js';
import { interruptStatement } from '../transaction/connection/connection-watchdog.js';
import { withExplanation } from '../transaction/connection/explain-failure.js';
import { dataSourceOf } from '../transaction/connection/pg-client.js';
import type { FirstStatement } from '../transaction/connection/send-with-begin.js';
import { isTooLateToRollBack } from '../transaction/outer-transaction.js';
import { refuseLazyResult } from '../transaction/refuse-lazy-result.js';
import type { ManagedCall } from '../transaction/scope/scope.js';
import type { RunOptions, TransactionContext } from '../transaction/transaction-context.js';
import { readingFromPrimary } from '../transaction/typeorm/primary-reads.js';
import { toUnavailableError } from './failure.js';
import { runInEventContext } from './handler-context.js';
import { type InboxMessage, type InboxResult, isSameContent, toProcessedEntry } from './inbox-message.js';
import type { ResolvedInboxOptions } from './inbox-options.js';
import { positionToCheck, StaleEvents } from './stale-events.js';
import {
  aggregateDigest,
  type InboxStore,
  type ProcessedEntry,
  type ProcessedEvent,
  type RecordLimits,
  type RecordOutcome,
} from './store/inbox-store.js';

const MAX_RESULT_BYTES = 1_048_576;

interface Limits extends Pick<ResolvedInboxOptions, 'isolation' | 'aroundHandler'> {
  readonly waitMs: number;
  readonly retryAfterSeconds: number;
}

/** Records the event and runs its handler. */
type Apply<T> = (manager: EntityManager, limits: RecordLimits, first?: FirstStatement) => Promise<InboxResult<T>>;

/** Applies each event once per consumer, by committing the inbox record and the handler's writes in one transaction. */
export class InboxService {
  private readonly inFlight = new InFlight();
  private readonly staleEvents: StaleEvents;

  constructor(
    private readonly context: Pick<TransactionContext, 'run' | 'current' | 'isActive' | 'rejectIfRolledBack'>,
    private readonly store: InboxStore,
    private readonly limits: Limits,
    private readonly telemetry: InboxTelemetry,
    private readonly eraseFromInbox: EraseFromInbox,
  ) {
    this.staleEvents = new StaleEvents(store, telemetry);
  }

  /**
   * Runs the handler unless this consumer has processed the event before. Injected repositories, `dataSource.manager`
   * and emit() inside the handler join the same transaction: the ambient one or that of `manager` when there is one,
   * else a new one, which is committed when this resolves. In a transaction of the caller, acknowledge the message only
   * after its commit. If the handler fails there, its work and the record are rolled back to a savepoint.
   *
   * @throws InboxRefusedError when the message cannot be recorded: ids that are missing or too long, content that is
   *   not JSON; InboxConflictError when the event was processed with different content; InboxUnavailableError when
   *   another delivery of it takes longer than `waitMs`, or the database is unavailable; TransactionNotCommittedError
   *   when the handler swallowed a database error; ConfigurationError inside `dataSource.transaction()` without its
   *   manager; and whatever the handler throws. After an error nothing is recorded.
   */
  process<T>(
    message: InboxMessage,
    handler: (manager: EntityManager) => Promise<T>,
    options: {
      readonly manager?: EntityManager;
      /** @internal The transaction is rolled back when the call of this signal is abandoned. */
      readonly signal?: AbortSignal | undefined;
      /** @internal The method that `handler` calls. */
      readonly method?: { readonly where: string };
    } = {},
  ): Promise<InboxResult<T>> {
    const work = (): Promise<InboxResult<T>> => {
      const entry = toProcessedEntry(message);
      const call = handlerCall(message, options.method);
      const checked = async (manager: EntityManager): Promise<T> => refuseLazyResult(call.name, await handler(manager));
      const apply: Apply<T> = (manager, limits, first) =>
        this.apply(manager, entry, this.store.record(manager, entry, limits, first), message, checked);
      const outer = this.outerManager(options.manager);
      return outer === undefined
        ? this.inOwnTransaction(message, entry, apply, { call, signal: options.signal })
        : this.inOuterTransaction(message, outer, apply, { call, signal: options.signal });
    };
    return this.telemetry.processing(message, () =>
      this.withTransientAsUnavailable(message, () => readingFromPrimary(work)),
    );
  }

  /**
   * Removes an aggregate's parked messages, error texts and kept results, and the events that background routes have
   * stored, and writes an audit entry. Processed events stay duplicates. Joins the current transaction or that of the
   * manager, and opens one if there is none.
   *
   * @throws ConfigurationError for a bad request; NoActiveTransactionError for a manager without a transaction.
   */
  erase(request: ErasureRequest): Promise<InboxErasureResult>;
  erase(manager: EntityManager, request: ErasureRequest): Promise<InboxErasureResult>;
  async erase(...args: [ErasureRequest] | [EntityManager, ErasureRequest]): Promise<InboxErasureResult> {
    const request = checkErasure(args.at(-1));
    const managers: EntityManager[] = args.length === 1 ? [] : [Object(args[0])];
    if (!managers.every((manager) => this.context.isActive(manager))) {
      this.context.rejectIfRolledBack();
      throw new NoActiveTransactionError(
        "erase() was given a manager without an active transaction of this inbox's DataSource, and nothing was erased. Pass the manager of dataSource.transaction(), or none.",
      );
    }
    const erase = (manager: EntityManager): Promise<InboxErasureResult> =>
      withExplanation(dataSourceOf(manager), this.eraseFromInbox(manager, request));
    return this.context.run(erase, {
      call: { kind: 'method', name: 'erase()', isRepeatable: true },
      managers,
      joinsPlainTransaction: true,
    });
  }

  /**
   * Records the events of a batch listener in one statement, and calls the handler with the new ones, if there are any.
   *
   * @internal
   */
  async processBatch<Event extends InboxMessage['event']>(
    consumer: string,
    events: readonly Event[],
    handler: (manager: EntityManager, fresh: readonly [Event, ...Event[]]) => Promise<unknown>,
    signal: AbortSignal,
  ): Promise<void> {
    const message = { consumer, event: events[0] as Event }; // a batch is not empty; the errors name its first event
    const batch = events.map((event) => ({ event, entry: toProcessedEntry({ consumer, event }) }));
    // A transaction that is only joined may have other work, which the listener's limit does not cover.
    const idleLimitMs = this.context.current() ? undefined : statedLimitOf(signal)?.idleLimitMs;
    const apply = async (manager: EntityManager): Promise<number> => {
      const entries = batch.map(({ entry }) => entry);
      const recorded = new Set(
        await this.recording(
          manager,
          message,
          this.store.recordAll(manager, entries, { waitMs: this.limits.waitMs, idleLimitMs }),
        ),
      );
      for (const entry of entries) if (!recorded.has(entry.eventId)) await this.duplicate(manager, entry, undefined);
      // A replay can put an event into a batch twice.
      const [first, ...others] = events.filter(({ id }) => recorded.delete(id));
      if (first === undefined) return 0;
      await handler(manager, [first, ...others]);
      return 1 + others.length;
    };
    await this.telemetry.processingBatch(consumer, events, () =>
      this.withTransientAsUnavailable(message, () =>
        this.inNewTransaction(message, apply, { call: handlerCall({ consumer, isDelivery: true }), signal }),
      ),
    );
  }

  /**
   * Whether the consumer has processed this very event. It writes nothing. False if the record cannot be read: the caller
   * then keeps the event, as it does without a record.
   *
   * @internal
   */
  async hasProcessed(message: Pick<InboxMessage, 'consumer' | 'event'>): Promise<boolean> {
    try {
      const entry = toProcessedEntry(message);
      const earlier = await this.context.run((manager) => this.store.find(manager, entry.consumer, entry.eventId), {
        call: handlerCall({ consumer: entry.consumer, isDelivery: true }),
      });
      return earlier !== undefined && isSameContent(earlier.contentDigest, entry);
    } catch {
      return false;
    }
  }

  /**
   * The manager of the transaction that `process()` would join.
   *
   * @internal
   */
  currentManager(): EntityManager | undefined {
    return this.context.current();
  }

  private async inOwnTransaction<T>(
    message: InboxMessage,
    entry: ProcessedEntry,
    apply: Apply<T>,
    { call, signal }: Pick<RunOptions, 'call' | 'signal'>,
  ): Promise<InboxResult<T>> {
    const deadlineMs = monotonicMs() + this.limits.waitMs;
    const key = JSON.stringify([entry.consumer, entry.eventId]);
    const leave = this.inFlight.tryEnter(key) ?? (await this.inFlight.enter(key, deadlineMs));
    if (leave === undefined) throw this.unavailable(message);
    try {
      const idleLimitMs = statedLimitOf(signal)?.idleLimitMs;
      const limits = (): RecordLimits => ({ waitMs: deadlineMs - monotonicMs(), idleLimitMs });
      const firstStatement = this.store.recordAtBegin?.(entry, limits);
      // The next delivery does not wait for the callbacks of `afterCommit()`, which may hang.
      const options = { call, signal, firstStatement, onEnded: leave };
      return await this.inNewTransaction(message, (manager) => apply(manager, limits(), firstStatement), options);
    } finally {
      leave();
    }
  }

  private async inNewTransaction<T>(
    message: InboxMessage,
    work: (manager: EntityManager) => Promise<T>,
    { call, signal, firstStatement, onEnded }: Pick<RunOptions, 'call' | 'signal' | 'firstStatement' | 'onEnded'>,
  ): Promise<T> {
    let opened: EntityManager | undefined;
    try {
      return await this.context.run(
        (manager) => {
          opened = manager;
          return untilAbandoned(manager, () => work(manager), signal);
        },
        // After a dry run, the sender would drop an event that was never applied.
        { call, isolationIfOpened: this.limits.isolation, firstStatement, signal, onEnded },
      );
    } catch (error) {
      // If the connection or BEGIN failed, the event was never tried and is not at fault.
      const isConnectionFailure = error instanceof ConnectionError || !(error instanceof OutboxError);
      if (opened === undefined && isConnectionFailure) throw this.unavailable(message, error);
      throw isLostToOutage(opened?.queryRunner) ? this.unavailable(message, error) : error;
    }
  }

  private async inOuterTransaction<T>(
    message: InboxMessage,
    outer: EntityManager,
    apply: Apply<T>,
    { call, signal }: Pick<RunOptions, 'call' | 'signal'>,
  ): Promise<InboxResult<T>> {
    const runner = outer.queryRunner;
    const work = (manager: EntityManager) =>
      untilAbandoned(manager, () => apply(manager, { waitMs: this.limits.waitMs }), signal);
    try {
      return await this.context.run(work, { call, managers: [outer], isolationIfOpened: this.limits.isolation });
    } catch (error) {
      throw isLostToOutage(runner) ? this.unavailable(message, error) : error;
    }
  }

  private async apply<T>(
    manager: EntityManager,
    entry: ProcessedEntry,
    record: Promise<RecordOutcome>,
    message: InboxMessage,
    handler: (manager: EntityManager) => Promise<T>,
  ): Promise<InboxResult<T>> {
    const recorded = await this.recording(manager, message, record);
    if (!recorded.isRecorded) return this.duplicate(manager, entry, recorded.earlier);
    if (recorded.isHeld) throw new HeldEventError();
    if (message.admit) await message.admit(manager);
    const position = positionToCheck(message);
    if (position !== undefined && (await this.staleEvents.skips(manager, message, position))) {
      return { outcome: 'duplicate', result: undefined, isStale: true };
    }
    const result = await runInEventContext(message, this.limits.aroundHandler, () => handler(manager));
    if (message.keepResult && result !== undefined) {
      const { text } = toPayloadJson(result, MAX_RESULT_BYTES, 'result');
      await this.store.keepResult(manager, entry.consumer, entry.eventId, text, aggregateDigest(message.event));
    }
    return { outcome: 'processed', result };
  }

  /** Treats a canceled or denied inbox insert as unavailability. Unlike in a handler, the event cannot be the cause. */
  private recording<T>(manager: EntityManager, message: InboxMessage, record: Promise<T>): Promise<T> {
    return record.catch((error: unknown) => {
      const explained = schemaErrorFor(dataSourceOf(manager), error, this.store.table);
      if (explained !== undefined) throw this.unavailable(message, explained);
      throw isCanceled(error) || isInaccessible(error) ? this.unavailable(message, error) : error;
    });
  }

  private async duplicate(
    manager: EntityManager,
    entry: ProcessedEntry,
    seen: ProcessedEvent | undefined,
  ): Promise<InboxResult<never>> {
    const earlier = seen ?? (await this.store.find(manager, entry.consumer, entry.eventId));
    if (earlier === undefined) {
      throw new InboxUnavailableError(
        `the record of event ${entry.eventId} was deleted during the duplicate check. Deliver the event again.`,
        this.limits.retryAfterSeconds,
      );
    }
    if (!isSameContent(earlier.contentDigest, entry)) throw new InboxConflictError(entry.consumer, entry.eventId);
    return { outcome: 'duplicate', result: earlier.result };
  }

  private outerManager(given: EntityManager | undefined): EntityManager | undefined {
    const current = this.context.current();
    if (given === undefined) return current;
    if (!this.context.isActive(given)) {
      this.context.rejectIfRolledBack();
      throw new NoActiveTransactionError(
        "process() was given a manager without an active transaction of this inbox's DataSource, so the event was not processed. Pass the manager of dataSource.transaction(), or none.",
      );
    }
    if (current !== undefined && current.queryRunner !== given.queryRunner) {
      throw new NoActiveTransactionError(
        'process() was called inside one transaction and given the manager of another one, so the event was not processed. Omit the manager.',
      );
    }
    return given;
  }

  private async withTransientAsUnavailable<T>(message: InboxMessage, work: () => Promise<T>): Promise<T> {
    try {
      return await work();
    } catch (error) {
      if (error instanceof InboxUnavailableError || error instanceof NonRetryableError) throw error;
      throw this.store.isTransient(error) ? this.unavailable(message, error) : error;
    }
  }

  private unavailable({ consumer, event }: InboxMessage, cause?: unknown): InboxUnavailableError {
    return toUnavailableError(
      `consumer "${consumer}" could not process event ${event.id} now: another delivery of it is being processed, or the database is unavailable or reported a transient error. Deliver it again later.`,
      this.limits.retryAfterSeconds,
      cause,
    );
  }
}

function handlerCall(
  { consumer, isDelivery }: Pick<InboxMessage, 'consumer' | 'isDelivery'>,
  method?: { readonly where: string },
): ManagedCall {
  return {
    kind: 'handler',
    isDelivery,
    isRepeatable: true,
    name: method ? `${method.where}()` : `the handler of consumer "${consumer}"`,
  };
}

/** Runs `work`, but rejects on `abandon(signal)`, so that the transaction is rolled back. */
function untilAbandoned<T>(manager: EntityManager, work: () => Promise<T>, signal?: AbortSignal): Promise<T> {
  if (signal === undefined) return work();
  return unlessAbandoned(
    work,
    () => interruptStatement(manager, interruptionError(manager)),
    () => isTooLateToRollBack(manager),
    signal,
  );
}

function interruptionError(manager: EntityManager): ConnectionError {
  return new ConnectionError(
    isTooLateToRollBack(manager)
      ? 'the listener exceeded its time limit during its COMMIT, so the outcome is unknown. If it has committed, a retry or a redrive skips the event as a duplicate.'
      : 'the listener exceeded its time limit or the grace period of a shutdown, so its transaction was rolled back.',
  );
}

/**
 * Serializes concurrent deliveries of one event within this process. The primary key would do that too, but each
 * waiting delivery would hold a connection, and the first one may need another to finish.
 */
class InFlight {
  /** For each key that is held, the deliveries that wait for it. */
  private readonly waiting = new Map<string, AbortController[]>();

  /** @returns a function that releases the key and may be called twice; undefined if the key is held. */
  tryEnter(key: string): (() => void) | undefined {
    if (this.waiting.has(key)) return undefined;
    const waiting: AbortController[] = [];
    this.waiting.set(key, waiting);
    return () => {
      if (this.waiting.get(key) !== waiting) return;
      this.waiting.delete(key);
      for (const wait of waiting) wait.abort();
    };
  }

  /** Like `tryEnter`, but waits for the key until `deadlineMs` of the monotonic clock. */
  async enter(key: string, deadlineMs: number): Promise<(() => void) | undefined> {
    for (let others = this.waiting.get(key); others !== undefined; others = this.waiting.get(key)) {
      const remainingMs = deadlineMs - monotonicMs();
      if (remainingMs <= 0) return undefined;
      const wait = new AbortController();
      others.push(wait);
      await waitFor(remainingMs, wait.signal);
    }
    return this.tryEnter(key);
  }
}
