import { types } from 'node:util';
import type { EntityManager, QueryRunner } from 'typeorm';
import type { ResolvedOptions } from '../config/resolved-options.js';
import { findEventDefinition } from '../event/definition.js';
import type { EventHeaders } from '../event/envelope.js';
import { refuseSharedType } from '../event/shared-types.js';
import {
  type CheckedErasure,
  checkErasure,
  type ErasedEvents,
  type ErasureRequest,
  type EventErasure,
  type EventOrigin,
} from '../manual-changes/erasure.js';
import type { LocalNotifier } from '../support/background.js';
import { ConfigurationError, InvalidEventError, NoActiveTransactionError } from '../support/errors.js';
import { checkOptions } from '../support/options.js';
import { carriesTrace } from '../telemetry/instrumentation.js';
import type { OutboxTelemetry } from '../telemetry/outbox-telemetry.js';
import { outsideTransaction } from '../transaction/ambient-context.js';
import { withExplanation } from '../transaction/connection/explain-failure.js';
import { dataSourceOf } from '../transaction/connection/pg-client.js';
import type { IsolationLevel } from '../transaction/owned-transaction.js';
import { refuseLazyResult } from '../transaction/refuse-lazy-result.js';
import type { EmitClient, TransactionContext } from '../transaction/transaction-context.js';
import { asNotStored } from '../transaction/transaction-errors.js';
import { asCounterConflict } from './counter-conflict.js';
import type { SilentChangeDetector } from './diagnostics/silent-change-detector.js';
import { cancelTargetOf, EMIT_OPTION_NAMES, type EmitOptions, prepareEvents, storeOptionsOf } from './prepare-event.js';
import {
  type CancelTarget,
  type EventStore,
  SCHEDULED_WAKE_UP,
  type StorableEvent,
  type StoreOptions,
} from './store/event-store.js';

/**
 * Stores events in the transaction of the business change: both commit, or neither does.
 *
 * The events of one `emit()` are written by one statement. An error before that statement leaves the transaction usable.
 */
export class OutboxService {
  // The path from `@EmitsEvent` to the commit, in core/emit and core/transaction:
  //
  // 1. emits-event.decorator.ts wraps the method, and calls `runEmitting` below.
  // 2. transaction/transaction-context.ts joins the open transaction, or owned-transaction.ts begins one.
  // 3. transaction/scope/scope.ts tracks the work that the method starts.
  // 4. prepare-event.ts validates, serializes and routes each event.
  // 5. store/postgres-event-store.ts sends store/insert-events.sql.ts through transaction/connection/transaction-client.ts.
  // 6. owned-transaction.ts commits. tracked-transaction.ts then runs the callbacks that wake the dispatcher.

  private readonly wakeUps = new Map<string, () => void>();
  private observer: EmitObserver | undefined;

  constructor(
    private readonly context: Pick<
      TransactionContext,
      'run' | 'withEmitClient' | 'withLastEmitClient' | 'rejectEmit' | 'enlist' | 'requireActive'
    >,
    private readonly store: EventStore,
    private readonly erasure: EventErasure,
    private readonly options: ResolvedOptions,
    /** Announces each destination that has new events, after their COMMIT. */
    private readonly emitted: LocalNotifier<string>,
    private readonly detector: SilentChangeDetector | undefined,
    private readonly telemetry: OutboxTelemetry,
  ) {}

  /**
   * Stores events in the transaction that `@EmitsEvent` or `transaction()` opened, or in that of the given manager.
   *
   * @returns the ids of the events, in order. They are stored when the promise resolves and final after COMMIT.
   * @throws NoActiveTransactionError, TransactionEndedError, ForeignDataSourceError when there is no such transaction;
   *   TransactionNotCommittedError when an earlier statement of it failed; InvalidEventError,
   *   UnserializablePayloadError, LimitExceededError, UnroutedEventError before any SQL; EventNotStoredError when
   *   PostgreSQL rejects the statement.
   */
  emit(events: object | readonly object[], options?: EmitOptions): Promise<string[]>;
  emit(manager: EntityManager, events: object | readonly object[], options?: EmitOptions): Promise<string[]>;
  emit(...args: unknown[]): Promise<string[]> {
    try {
      const call = readCall(args);
      return this.storeAll([call], (store) => this.withEmitClient(call.manager, 'emit()', store));
    } catch (error) {
      return this.context.rejectEmit(error);
    }
  }

  /**
   * Cancels scheduled events in the current transaction, or in that of the manager. A rollback restores them.
   *
   * @returns true if an event was canceled; false if none matches or a dispatcher has already taken it.
   * @throws the transaction errors of `emit()`; InvalidEventError or LimitExceededError for a bad target, before any SQL;
   *   EventNotStoredError if PostgreSQL rejects the statement.
   */
  cancel(target: CancelTarget): Promise<boolean>;
  cancel(manager: EntityManager, target: CancelTarget): Promise<boolean>;
  async cancel(...args: [CancelTarget] | [EntityManager, CancelTarget]): Promise<boolean> {
    const target = cancelTargetOf(args.at(-1));
    // An absent manager must be rejected, and not fall back to the ambient transaction.
    const manager = args.length === 1 ? undefined : Object(args[0]);
    return this.withEmitClient(manager, 'cancel()', async (client) => {
      await client.waitForEarlierEmits();
      return this.store.cancel(client, target).catch((error) => {
        throw asNotStored(error, client.runner, this.store.table, 'the cancellation');
      });
    });
  }

  /**
   * Deletes the events of an aggregate with their deliveries and error texts, and writes an audit entry. Undelivered
   * events are never sent. Joins the current transaction or that of the manager, and opens one if there is none. An
   * event that the caller emits after this call is kept.
   *
   * @throws ConfigurationError for a bad request, before any SQL; the transaction errors of `emit()` for a bad manager.
   */
  erase(request: ErasureRequest): Promise<ErasedEvents>;
  erase(manager: EntityManager, request: ErasureRequest): Promise<ErasedEvents>;
  async erase(...args: [ErasureRequest] | [EntityManager, ErasureRequest]): Promise<ErasedEvents> {
    const request = checkErasure(args.at(-1));
    if (args.length === 1) return this.eraseEvents(request, 'emitted');
    const manager: EntityManager = Object(args[0]);
    this.context.requireActive(manager, 'erase()');
    return this.eraseEvents(request, 'emitted', [manager]);
  }

  /** @internal */
  eraseEvents(
    request: CheckedErasure,
    origin: EventOrigin,
    managers: readonly EntityManager[] = [],
  ): Promise<ErasedEvents> {
    const erase = (manager: EntityManager): Promise<ErasedEvents> =>
      withExplanation(dataSourceOf(manager), this.erasure.erase(manager, request, origin));
    return this.context.run(erase, {
      call: { kind: 'method', name: 'erase()', isRepeatable: true },
      managers,
      joinsPlainTransaction: true,
      precedesEmits: true,
    });
  }

  /**
   * Runs `work` in a managed transaction, which injected repositories, `dataSource.manager`, `dataSource.query` and emit()
   * join. Joins the ambient transaction with a savepoint, or opens one that commits when `work` resolves.
   *
   * @throws TransactionNotCommittedError when an error inside was swallowed, so that PostgreSQL rolled back;
   *   ConfigurationError if a write would commit separately, or if `work` resolves to an Observable.
   */
  transaction<T>(
    work: (manager: EntityManager) => Promise<T>,
    options: { readonly isolation?: IsolationLevel } = {},
  ): Promise<T> {
    try {
      checkOptions('transaction()', options, { isolation: true });
    } catch (error) {
      return Promise.reject(error);
    }
    const call = { kind: 'callback', name: 'a callback of outbox.transaction()' } as const;
    const run = async (manager: EntityManager): Promise<T> => refuseLazyResult(call.name, await work(manager));
    return this.context.run(run, { call, isolation: options.isolation });
  }

  /**
   * Implements `@EmitsEvent`: runs `work` in a transaction and stores the events that it returns.
   *
   * @param managers those among the method's arguments; the first that has an active transaction here is joined.
   * @internal
   */
  runEmitting<T>(name: string, managers: readonly EntityManager[], work: () => Promise<EmittingResult<T>>): Promise<T> {
    return this.context.run(
      async () => {
        const { result, emissions } = await work();
        if (emissions.some((emission) => emission.events.length > 0)) {
          await this.storeAll(emissions, async (store, prepared) => {
            // Validate first: a validator may query the database, which is rejected once the call starts to close.
            await prepared;
            return this.context.withLastEmitClient(store);
          });
        }
        return result;
      },
      { call: { kind: 'method', name }, managers, joinsPlainTransaction: true },
    );
  }

  /**
   * Makes the runner's transaction the ambient one during `work`, without a savepoint.
   *
   * @internal
   */
  enlist<T>(runner: QueryRunner, work: () => Promise<T>): Promise<T> {
    return this.context.enlist(runner, work);
  }

  /**
   * Stores an already checked event in a new transaction, because a transaction opened by middleware would commit only
   * after the response.
   * @internal
   */
  storePrepared(event: StorableEvent, options: StoreOptions): Promise<string[]> {
    const store = (manager: EntityManager): Promise<string[]> =>
      this.context.withEmitClient(manager, 'storing a received event', (client) =>
        this.write(client, [event], options),
      );
    return outsideTransaction(() => this.context.run(store, { call: { kind: 'handler', name: 'a background route' } }));
  }

  /** @internal */
  observe(observer: EmitObserver): void {
    this.observer = observer;
  }

  private withEmitClient<T>(manager: EntityManager | undefined, caller: string, store: Store<T>): Promise<T> {
    try {
      return this.context.withEmitClient(manager, caller, store);
    } catch (error) {
      return this.context.rejectEmit(error);
    }
  }

  /** Serializes the events synchronously, and writes them when `withEmitClient` provides the transaction. */
  private storeAll(
    emissions: readonly Emission[],
    withEmitClient: (store: Store<string[]>, prepared: Promise<unknown>) => Promise<string[]>,
  ): Promise<string[]> {
    const store = (trace: EventHeaders | undefined): Promise<string[]> => {
      const prepared = Promise.all(emissions.map((emission) => this.prepare(emission, trace)));
      prepared.catch(() => undefined); // reported below, unless there is no transaction
      return withEmitClient(async (client) => {
        const ready = await prepared;
        const ids = await this.writeAll(client, ready);
        this.announceAtCommit(client, ready, ids);
        return ids;
      }, prepared);
    };
    // No emit span is needed if the caller supplied trace headers for every event.
    if (emissions.every(({ options }) => carriesTrace(options.headers))) return store(undefined);
    const events = emissions.flatMap((emission) => emission.events);
    return this.telemetry.emitting(events, store);
  }

  private async prepare({ events, options }: Emission, trace: EventHeaders | undefined): Promise<PreparedEmission> {
    if (types.isDate(options) || Array.isArray(options) || isEvent(options)) {
      throw new ConfigurationError(
        'emit() received an event, an array or a Date in place of its options. Pass several events as one array, and a time as { deliverAt }.',
      );
    }
    checkOptions('emit()', options, EMIT_OPTION_NAMES);
    const storeOptions = storeOptionsOf(events, options);
    for (const event of events) {
      const own = findEventDefinition(event?.constructor);
      if (own === undefined) continue;
      refuseSharedType(own, this.options.routes.definitionOf(own.type, own.version));
      this.observer?.onEmit(event);
    }
    const instances = [...events];
    return { instances, events: await prepareEvents(events, options, this.options, trace), options: storeOptions };
  }

  private announceAtCommit(client: EmitClient, emissions: readonly PreparedEmission[], ids: readonly string[]): void {
    const { observer } = this;
    if (observer === undefined) return;
    for (const { instances, events, options } of emissions) {
      if (options?.schedule) continue;
      for (const event of instances) observer.onStored(event);
      // An emit that its dedupe key has suppressed returns the ids of the earlier one.
      if (!ids.includes(events[0]?.id ?? '')) continue;
      for (const event of instances) client.onCommit(() => observer.onCommit(event));
    }
  }

  private async writeAll(client: EmitClient, emissions: readonly PreparedEmission[]): Promise<string[]> {
    const all = emissions.flatMap(({ events }) => events);
    const hasOptions = emissions.some(({ options }) => options !== undefined);
    // Keep emits in call order. It decides the order of delivery, which event a dedupe key keeps, and what a cancel finds.
    const hasOrder = all.some(({ orderingKey, orderedFor }) => (orderingKey ?? orderedFor) !== undefined);
    if (hasOptions || hasOrder) await client.waitForEarlierEmits();
    if (!hasOptions) return this.write(client, all);
    // Several emissions come only from @EmitsEvent, whose transaction or savepoint keeps their statements together.
    const ids: string[][] = [];
    for (const { events, options } of emissions) ids.push(await this.write(client, events, options));
    return ids.flat();
  }

  private async write(client: EmitClient, events: readonly StorableEvent[], options?: StoreOptions): Promise<string[]> {
    const { areQueued, firstIds } = await this.store.insert(client, events, options).catch((error) => {
      throw asCounterConflict(error, events) ?? asNotStored(error, client.runner, this.store.table);
    });
    this.detector?.noteEmitted(client.runner);
    if (firstIds !== undefined) return [...firstIds];
    if (options?.schedule !== undefined) client.onCommit(this.wakeUpFor(SCHEDULED_WAKE_UP));
    for (const destination of new Set(areQueued ? events.flatMap((event) => event.destinations) : [])) {
      client.onCommit(this.wakeUpFor(destination));
    }
    // A closure would keep the events in memory until the commit.
    client.onCommit(
      this.telemetry.emitted.bind(
        this.telemetry,
        events.map(({ type }) => type),
      ),
    );
    return events.map((event) => event.id);
  }

  /** Returns the same function for a destination each time, so that a transaction registers it only once. */
  private wakeUpFor(destination: string): () => void {
    const known = this.wakeUps.get(destination);
    if (known !== undefined) return known;
    const wakeUp = (): void => this.emitted.announce(destination);
    this.wakeUps.set(destination, wakeUp);
    return wakeUp;
  }
}

/** The events and options of one `emit()` or one `@EmitsEvent`. */
export interface Emission {
  readonly events: readonly object[];
  readonly options: EmitOptions;
}

/** Sees the instances that the application emits. */
interface EmitObserver {
  /** Called before anything is stored. If it throws, the emit is refused. */
  onEmit(event: object): void;
  onStored(event: object): void;
  /** Not called for an event that is scheduled, or suppressed as a duplicate. */
  onCommit(event: object): void;
}

interface EmittingResult<T> {
  readonly result: T;
  readonly emissions: readonly Emission[];
}

interface PreparedEmission {
  readonly instances: readonly object[];
  readonly events: readonly StorableEvent[];
  readonly options: StoreOptions | undefined;
}

type Store<T> = (client: EmitClient) => Promise<T>;

interface EmitCall extends Emission {
  readonly manager: EntityManager | undefined;
}

function readCall(args: readonly unknown[]): EmitCall {
  const [first, second, third] = args;
  if (isEvents(first)) return { manager: undefined, events: listOf(first), options: (second ?? {}) as EmitOptions };
  if (isEvents(second)) {
    if (!isManager(first)) {
      throw new NoActiveTransactionError(
        `emit(manager, event) received ${first === null ? 'null' : typeof first} as manager, and nothing was stored. Pass the manager of the open transaction.`,
      );
    }
    return { manager: first, events: listOf(second), options: (third ?? {}) as EmitOptions };
  }
  throw new InvalidEventError(
    'emit() received no outbox event. Pass an instance, or a list of instances, of a class decorated with @OutboxEvent.',
  );
}

export function isEvents(value: unknown): value is object | readonly object[] {
  if (Array.isArray(value)) return value.every(isEvent);
  return isEvent(value);
}

function isEvent(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return false;
  const eventClass: unknown = value.constructor;
  return typeof eventClass === 'function' && findEventDefinition(eventClass) !== undefined;
}

function isManager(value: unknown): value is EntityManager {
  return typeof value === 'object' && value !== null && dataSourceOf(value as EntityManager) !== undefined;
}

function listOf(events: object | readonly object[]): readonly object[] {
  return Array.isArray(events) ? (events as readonly object[]) : [events];
}
