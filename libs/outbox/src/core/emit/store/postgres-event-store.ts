import { byteaText } from '../../database/pg-native.js';
import type { SqlRow } from '../../database/sql.js';
import { type ApplicationStatement, statementOf } from '../../database/statement.js';
import type { OutboxNames } from '../../database/table-names.js';
import { orderingKey } from '../../event/envelope.js';
import { ConfigurationError } from '../../support/errors.js';
import { suggestedCommand } from '../../support/log-text.js';
import type { PgResult } from '../../transaction/connection/pg-client.js';
import type { TransactionClient } from '../../transaction/connection/transaction-client.js';
import { endedError } from '../../transaction/transaction-errors.js';
import { ABORT_TRANSACTION_SQL } from './abort-transaction.sql.js';
import { cancelEventsSql, lockCancelKeySql, recordCancellationsSql } from './cancel-events.sql.js';
import { ALL_EMITTED, type EmittedInput, unlessDuplicate } from './emitted-input.sql.js';
import type { Takeover } from './event-relay.js';
import type { CancelTarget, EventStore, StorableEvent, StoredEvents, StoreOptions } from './event-store.js';
import * as sql from './insert-events.sql.js';

type Statements = Readonly<Record<'unnumbered' | 'numbered', ApplicationStatement>>;

type Values = (transactionId: string | null) => unknown[];

/** By aggregate: the row address of a counter that the transaction has updated. */
type Counters = Map<string, string>;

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
  private readonly countersByTransaction = new WeakMap<object, Counters>();

  /** @param options.preparesStatements whether connections that reach PostgreSQL directly keep the statements. */
  constructor(
    private readonly names: OutboxNames,
    options: { readonly preparesStatements: boolean },
  ) {
    this.table = names.event;
    const statement = (text: string): ApplicationStatement => statementOf('outbox_emit', text, options);
    const statements = (emitted: EmittedInput): Statements => ({
      unnumbered: statement(sql.insertEventsSql(names, emitted)),
      numbered: statement(sql.insertNumberedEventsSql(names, emitted)),
    });
    this.plain = statements(ALL_EMITTED);
    this.deduplicating = statements(unlessDuplicate(names, { formerDigest: '$5::bytea' }));
    this.single = statement(sql.insertOneEventSql(names));
    this.scheduling = statement(sql.scheduleEventsSql(names));
  }

  async insert(
    client: TransactionClient,
    events: readonly StorableEvent[],
    options: StoreOptions = {},
  ): Promise<StoredEvents> {
    if (events.length === 0) return { areQueued: false };
    const { transaction = client } = client;
    const counters = this.countersByTransaction.get(transaction);
    let rowsJson: string | undefined;
    const list: Values = (transactionId) => {
      rowsJson ??= toEventRows(events, counters);
      return [rowsJson, transactionId, ...valuesOf(options)];
    };
    const { statement, values = list } = this.insertFor(events, options);
    const row = await queryRow(client, statement, values);
    if (typeof row.counters === 'string') {
      this.countersByTransaction.set(transaction, addCounters(counters ?? new Map(), events, JSON.parse(row.counters)));
    }
    const stored = outcomeOf(row, events.length);
    if (stored !== undefined) return stored;
    return takeoverOf(row) === 'events' && events.some(isNumbered) ? this.refuseOrdered(client) : throwEnded();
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

  /** Aborts the transaction like a rejected insert, so that a caller that catches the error cannot commit without the events. */
  private async refuseOrdered(client: TransactionClient): Promise<never> {
    const error = walOnlyError(this.names);
    await client
      .query((transactionId) => ({ text: ABORT_TRANSACTION_SQL, values: [error.message, transactionId] }))
      .catch(() => undefined);
    throw error;
  }

  private insertFor(events: readonly StorableEvent[], { dedupe, schedule }: StoreOptions): Insert {
    if (schedule !== undefined) return { statement: this.scheduling };
    const { numbered, unnumbered } = dedupe === undefined ? this.plain : this.deduplicating;
    if (events.some(isNumbered)) return { statement: numbered };
    const only = events.length === 1 ? events[0] : undefined;
    if (dedupe !== undefined || only === undefined) return { statement: unnumbered };
    return { statement: this.single, values: (transactionId) => valuesOfOne(only, transactionId) };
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

function addCounters(counters: Counters, events: readonly StorableEvent[], byPlace: Record<number, string>): Counters {
  for (const [place, event] of events.entries()) {
    const address = byPlace[place];
    if (address !== undefined) counters.set(aggregateOf(event), address);
  }
  return counters;
}

function valuesOfOne(event: StorableEvent, transactionId: string | null): unknown[] {
  const { id, aggregateType, aggregateId, type, payload, headers, version, destinations, payloadBytes } = event;
  const content = [aggregateType, aggregateId, type, payload, headers, version, destinations, payloadBytes];
  return [id, transactionId, ...content, event.orderedFor, keyOf(event), event.isPrivate];
}

/** The parameters from $3 on. */
function valuesOf({ dedupe, schedule }: StoreOptions): unknown[] {
  const key = [dedupe && byteaText(dedupe.digest), dedupe?.windowMs];
  if (schedule !== undefined) return [...key, schedule.deliverAt?.toISOString(), schedule.delayMs, schedule.cancelKey];
  return dedupe === undefined ? [] : [...key, dedupe.formerDigest && byteaText(dedupe.formerDigest)];
}

/** With these, an emit writes the deliveries itself. The statement for scheduled events reports none. */
const QUEUEING: readonly (Takeover | undefined)[] = ['nothing', 'events'];

/** Undefined if the statement did nothing. */
function outcomeOf(row: SqlRow, events: number): StoredEvents | undefined {
  if (Array.isArray(row.first_ids)) return { areQueued: false, firstIds: row.first_ids };
  return row.stored === events ? { areQueued: QUEUEING.includes(takeoverOf(row)) } : undefined;
}

function takeoverOf(row: SqlRow): Takeover | undefined {
  return row.takeover as Takeover | undefined; // selectTakeover returns no other value
}

function isNumbered(event: StorableEvent): boolean {
  return event.orderingKey !== undefined;
}

function walOnlyError({ schema }: OutboxNames): ConfigurationError {
  const command = suggestedCommand(['relay', 'switch', 'poll', '--reason', 'durability'], schema);
  return new ConfigurationError(
    `Nothing was stored: an event with "ordered: true" cannot be numbered while the database is in wal-only mode. Run \`${command}\`. See docs/guides/upgrading.md#leaving-wal-only.`,
  );
}

function throwEnded(): never {
  throw endedError();
}

/**
 * Serializes the events as parameter $1 of insert-events.sql.ts, without parsing payload and headers again. The counter
 * increments of numbered events are computed here, which is cheaper than in SQL.
 */
export function toEventRows(events: readonly StorableEvent[], counters?: Counters): string {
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
    const counting =
      behind === 0 ? `,"adds":${total},"counter":${JSON.stringify(counters?.get(aggregate) ?? null)}` : '';
    return rowOf(event, place, `,"behind":${behind}${counting}`);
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
    ordered_for: event.orderedFor,
    is_private: event.isPrivate,
    ordering_key: keyOf(event),
  });
  return `${head.slice(0, -1)},"headers":${event.headers},"payload":${event.payload}${order}}`;
}

function keyOf(event: StorableEvent): string | undefined {
  return (
    event.orderingKey ?? (event.orderedFor?.length ? orderingKey(event.aggregateType, event.aggregateId) : undefined)
  );
}

function aggregateOf(event: StorableEvent): string {
  return `${event.aggregateType.length}:${event.aggregateType}:${event.aggregateId}`;
}
