import { byteaText } from '../../database/pg-native.js';
import type { SqlRow } from '../../database/sql.js';
import { type ApplicationStatement, statementOf } from '../../database/statement.js';
import type { OutboxNames } from '../../database/table-names.js';
import type { PgResult } from '../../transaction/connection/pg-client.js';
import type { TransactionClient } from '../../transaction/connection/transaction-client.js';
import { endedError } from '../../transaction/transaction-errors.js';
import { cancelEventsSql, lockCancelKeySql, recordCancellationsSql } from './cancel-events.sql.js';
import { ALL_EMITTED, type EmittedInput, unlessDuplicate } from './emitted-input.sql.js';
import type { EventRelay, PendingEmit, Takeover } from './event-relay.js';
import type { CancelTarget, EventStore, StorableEvent, StoredEvents, StoreOptions } from './event-store.js';
import * as sql from './insert-events.sql.js';

type Statements = Readonly<Record<'unordered' | 'ordered', ApplicationStatement>>;

type Values = (transactionId: string | null) => unknown[];

interface Insert {
  readonly statement: ApplicationStatement;
  /** Default: the parameters of emitted-input.sql.ts. */
  readonly values?: Values;
}

export class PostgresEventStore implements EventStore {
  readonly table: string;
  private readonly plain: Statements;
  private readonly deduplicating: Statements;
  private readonly single: ApplicationStatement;
  private readonly scheduling: ApplicationStatement;

  /** The takeover that was last seen, if any. Each statement checks the current one itself. */
  private takeover: Takeover | undefined;

  /** @param options.preparesStatements whether connections that reach PostgreSQL directly keep the statements. */
  constructor(
    private readonly names: OutboxNames,
    private readonly relay: Pick<EventRelay, 'store'>,
    options: { readonly preparesStatements: boolean },
  ) {
    this.table = names.event;
    const statement = (text: string): ApplicationStatement => statementOf('outbox_emit', text, options);
    const statements = (emitted: EmittedInput): Statements => ({
      unordered: statement(sql.insertUnorderedEventsSql(names, emitted)),
      ordered: statement(sql.insertOrderedEventsSql(names, emitted)),
    });
    this.plain = statements(ALL_EMITTED);
    this.deduplicating = statements(unlessDuplicate(names));
    this.single = statement(sql.insertOneEventSql(names));
    this.scheduling = statement(sql.scheduleEventsSql(names));
  }

  async insert(
    client: TransactionClient,
    events: readonly StorableEvent[],
    options: StoreOptions = {},
  ): Promise<StoredEvents> {
    if (events.length === 0) return { areQueued: false };
    let rowsJson: string | undefined;
    const list: Values = (transactionId) => {
      rowsJson ??= toEventRows(events);
      return [rowsJson, transactionId, ...valuesOf(options)];
    };
    const emit: PendingEmit = {
      hasDedupeKey: options.dedupe !== undefined,
      execute: (statement) => queryRow(client, statement, list),
    };
    if (options.schedule !== undefined) {
      return outcomeOf(await emit.execute(this.scheduling), events.length) ?? throwEnded();
    }
    const { statement, values = list } = this.insertFor(events, options);
    return this.insertNow(emit, () => queryRow(client, statement, values), events.length);
  }

  async cancel(client: TransactionClient, { id, key }: CancelTarget): Promise<boolean> {
    const { names } = this;
    const execute = (text: string): Promise<PgResult> =>
      client.query((transactionId) => ({ text, values: [id, key, transactionId] }));
    // Queue both statements at once, or the caller's next emit could run between them and be canceled.
    const [, { rows }] = await Promise.all([execute(lockCancelKeySql(names)), execute(cancelEventsSql(names))]);
    const { is_canceled: isCanceled, details } = rows[0] ?? throwEnded();
    if (typeof details === 'string') {
      await client.query((transactionId) => ({
        text: recordCancellationsSql(names),
        values: [details, transactionId],
      }));
    }
    return isCanceled === true;
  }

  private insertFor(events: readonly StorableEvent[], { dedupe }: StoreOptions): Insert {
    const { ordered, unordered } = dedupe === undefined ? this.plain : this.deduplicating;
    if (events.some((event) => event.orderingKey !== undefined)) return { statement: ordered };
    const only = events.length === 1 ? events[0] : undefined;
    if (dedupe !== undefined || only === undefined) return { statement: unordered };
    return { statement: this.single, values: (transactionId) => valuesOfOne(only, transactionId) };
  }

  /** Takes one round trip, unless the relay has started or stopped taking over events since the last emit. */
  private async insertNow(emit: PendingEmit, insert: () => Promise<SqlRow>, count: number): Promise<StoredEvents> {
    for (;;) {
      const wasTakenOver = this.takeover === 'events';
      const row = await (wasTakenOver ? this.relay.store(emit) : insert());
      this.takeover = takeoverOf(row);
      const stored = outcomeOf(row, count);
      if (stored !== undefined) return stored;
      const isTakenOver = this.takeover === 'events';
      if (isTakenOver === wasTakenOver) throwEnded();
    }
  }
}

async function queryRow(
  client: TransactionClient,
  { text, name }: ApplicationStatement,
  values: Values,
): Promise<SqlRow> {
  const { rows } = await client.query((transactionId) => ({ text, name, values: values(transactionId) }));
  return rows[0] ?? {};
}

function valuesOfOne(event: StorableEvent, transactionId: string | null): unknown[] {
  const { id, aggregateType, aggregateId, type, payload, headers, version, destinations, payloadBytes } = event;
  return [id, transactionId, aggregateType, aggregateId, type, payload, headers, version, destinations, payloadBytes];
}

/** The parameters from $3 on. */
function valuesOf({ dedupe, schedule }: StoreOptions): unknown[] {
  const key = [dedupe && byteaText(dedupe.digest), dedupe?.windowMs];
  if (schedule !== undefined) return [...key, schedule.deliverAt?.toISOString(), schedule.delayMs, schedule.cancelKey];
  return dedupe === undefined ? [] : key;
}

/** Undefined if the statement did nothing. */
function outcomeOf(row: SqlRow, events: number): StoredEvents | undefined {
  if (Array.isArray(row.first_ids)) return { areQueued: false, firstIds: row.first_ids };
  return row.stored === events ? { areQueued: takeoverOf(row) === 'nothing' } : undefined;
}

function takeoverOf(row: SqlRow): Takeover | undefined {
  return row.takeover as Takeover | undefined; // selectTakeover returns no other value
}

function throwEnded(): never {
  throw endedError();
}

/**
 * Serializes the events as parameter $1 of insert-events.sql.ts, without parsing payload and headers again. The counter
 * increments of ordered aggregates are computed here, which is cheaper than in SQL.
 */
export function toEventRows(events: readonly StorableEvent[]): string {
  const totals = new Map<string, number>();
  for (const event of events) {
    if (event.orderingKey !== undefined) totals.set(aggregateOf(event), (totals.get(aggregateOf(event)) ?? 0) + 1);
  }
  const seen = new Map<string, number>();
  const rows = events.map((event, place) => {
    if (event.orderingKey === undefined) return rowOf(event, place, '');
    const aggregate = aggregateOf(event);
    const total = totals.get(aggregate) ?? 0;
    const number = (seen.get(aggregate) ?? 0) + 1;
    seen.set(aggregate, number);
    const behind = total - number;
    return rowOf(
      event,
      place,
      `,"ordering_key":"${event.orderingKey}","behind":${behind}${behind === 0 ? `,"adds":${total}` : ''}`,
    );
  });
  return `[${rows.join(',')}]`;
}

function rowOf(event: StorableEvent, place: number, order: string): string {
  const head = JSON.stringify({
    place,
    id: event.id,
    aggregatetype: event.aggregateType,
    aggregateid: event.aggregateId,
    type: event.type,
    version: event.version,
    payload_bytes: event.payloadBytes,
    destinations: event.destinations,
  });
  return `${head.slice(0, -1)},"headers":${event.headers},"payload":${event.payload}${order}}`;
}

function aggregateOf(event: StorableEvent): string {
  return `${event.aggregateType.length}:${event.aggregateType}:${event.aggregateId}`;
}
