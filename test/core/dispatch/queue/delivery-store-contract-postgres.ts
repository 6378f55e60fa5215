import { randomUUID } from 'node:crypto';
import pg from 'pg';
import type { Completion } from '../../../../libs/outbox/src/core/config/module-options.js';
import { resolveTables } from '../../../../libs/outbox/src/core/config/resolve-tables.js';
import { runSteps } from '../../../../libs/outbox/src/core/database/dispatcher-pool.js';
import type { SqlClient, SqlSteps } from '../../../../libs/outbox/src/core/database/sql.js';
import { outboxNames } from '../../../../libs/outbox/src/core/database/table-names.js';
import type {
  Claim,
  ClaimAnswer,
  ClaimOutcomes,
  ClaimRequest,
  DispatchStore,
} from '../../../../libs/outbox/src/core/dispatch/store/delivery-store.js';
import { PostgresReceiverStore } from '../../../../libs/outbox/src/core/dispatch/store/postgres-receiver-store.js';
import type { StorableEvent } from '../../../../libs/outbox/src/core/emit/store/event-store.js';
import { insertNumberedEventsSql } from '../../../../libs/outbox/src/core/emit/store/insert-events.sql.js';
import { toEventRows } from '../../../../libs/outbox/src/core/emit/store/postgres-event-store.js';
import { orderingKey } from '../../../../libs/outbox/src/core/event/envelope.js';
import { outboxSchemaSql } from '../../../../libs/outbox/src/core/schema/outbox-schema.js';
import { PostgresDeadLetterStore } from '../../../../libs/outbox/src/operations/dead-letters/dead-letter.service.js';
import { createPool, createTestDatabase } from '../../../support/database.js';
import {
  DESTINATION,
  type DeliveryState,
  type Emitted,
  type QueueState,
  START_MS,
  type StoreUnderTest,
} from '../../../support/store-under-test.js';
import { TestDeliveryStore } from '../../../support/test-delivery-store.js';

/**
 * The database's clock and its dice in the hands of the test: functions that come before those of PostgreSQL on the search path.
 * The statements under test are the real ones.
 */
const CLOCK_SQL = `
create schema clock;
create table clock.reading (value timestamptz not null);
insert into clock.reading values (to_timestamp(${START_MS} / 1000.0));
create function clock.now() returns timestamptz language sql stable as 'select value from clock.reading';
create function clock.clock_timestamp() returns timestamptz language sql volatile as 'select value from clock.reading';
create function clock.random() returns float8 language sql volatile as 'select 0.0::float8'`;

const names = outboxNames('public', resolveTables());

const MS = (column: string): string => `(extract(epoch from ${column}) * 1000)::float8`;

/** The PostgreSQL stores, on a database of their own, under the hands of the contract suite. */
export async function openPostgresStore(
  completion: Completion = 'delete',
): Promise<StoreUnderTest & { readonly deliveries: DispatchStore }> {
  const database = await createTestDatabase();
  await database.query(CLOCK_SQL);
  const session = {
    connectionString: database.url,
    options: '-c search_path=clock,pg_catalog,public -c synchronous_commit=off',
  };
  const pool = new pg.Pool({ ...session, max: 1 });
  const writers = createPool(session);
  const committing = new Set<pg.PoolClient>();
  const end = async (writer: pg.PoolClient, statement: 'commit' | 'rollback'): Promise<void> => {
    committing.delete(writer);
    await writer.query(statement).finally(() => writer.release());
  };
  const rollBack = (): Promise<unknown> => Promise.all([...committing].map((writer) => end(writer, 'rollback')));
  // Dropping the database raises a harmless error on a connection that is still closing.
  pool.on('error', () => undefined);
  await pool.query(outboxSchemaSql());
  const client: SqlClient & SqlSteps = {
    query: (text, values) => pool.query(text, [...values]),
    async execute(steps) {
      const connection = await pool.connect();
      try {
        return await runSteps(connection, steps, { isPrepared: false });
      } finally {
        connection.release();
      }
    },
  };
  const rows = async <Row>(text: string, values: readonly unknown[] = []): Promise<Row[]> =>
    (await client.query(text, values)).rows as Row[];
  let now = START_MS;
  const setClock = async (ms: number): Promise<void> => {
    now = ms;
    await rows('update clock.reading set value = to_timestamp($1 / 1000.0)', [now]);
  };
  // The other store numbers the claims that took something.
  let tokens = ['0'];
  const numbered = (answer: ClaimAnswer): ClaimAnswer =>
    answer.kind === 'claimed'
      ? { ...answer, claim: { ...answer.claim, token: String(tokens.push(answer.claim.token) - 1) } }
      : answer;
  const withToken = (claim: Claim): Claim => ({ ...claim, token: tokens[Number(claim.token)] ?? '-2' });
  class StoreWithNumberedClaims extends TestDeliveryStore {
    override async claim(request: ClaimRequest): Promise<ClaimAnswer> {
      return numbered(await super.claim(request));
    }
    override renewHeld(claim: Claim, ids: readonly string[], leaseMs: number): Promise<readonly string[]> {
      return super.renewHeld(withToken(claim), ids, leaseMs);
    }
    override async finalizeMany(groups: readonly ClaimOutcomes[], request: ClaimRequest | undefined) {
      const withTokens = groups.map(({ claim, outcomes }) => ({ claim: withToken(claim), outcomes }));
      const { missed, answer } = await super.finalizeMany(withTokens, request);
      if (request === undefined || answer === undefined) return { missed, answer };
      return { missed, answer: answer.kind === 'contended' ? await this.claim(request) : numbered(answer) };
    }
  }
  return {
    deliveries: new StoreWithNumberedClaims(client, names, completion),
    breakers: new PostgresReceiverStore(client, names),
    deadLetters: new PostgresDeadLetterStore(client, names),
    emit: (...events) => insert(pool, events),
    async beginCommit(...events) {
      const writer = await writers.connect();
      committing.add(writer);
      // The trigger places the deliveries now, instead of at the commit.
      await writer.query('begin; set constraints all immediate');
      const ids = await insert(
        writer,
        events.map((event) => ({ ...event, isNumbered: false })),
      );
      return { ids, commit: () => end(writer, 'commit') };
    },
    now: () => now,
    passTime: (ms) => setClock(now + ms),
    async state() {
      const [row] = await rows<{ state: QueueState }>(stateSql(completion));
      return withUndefined(row?.state, tokens);
    },
    async reset() {
      await rollBack();
      const tables = [names.event, names.delivery, names.archive, names.operation, names.aggregate, names.destination];
      await rows(`truncate ${tables.join(', ')} restart identity`);
      await rows(`alter sequence ${names.token} restart`);
      tokens = ['0'];
      await setClock(START_MS);
    },
    async close() {
      await rollBack();
      await Promise.all([pool.end(), writers.end()]);
      await database.drop();
    },
  };
}

/** Returns the ids of the deliveries. */
async function insert(session: pg.Pool | pg.PoolClient, events: readonly Emitted[]): Promise<string[]> {
  await session.query(insertNumberedEventsSql(names), [toEventRows(events.map(toStorable)), null]);
  const newest = `select d.id from ${names.delivery} d order by d.id desc limit $1`;
  const { rows } = await session.query<{ id: string }>(`select n.id::text from (${newest}) n order by n.id`, [
    events.length,
  ]);
  return rows.map(({ id }) => id);
}

function toStorable({ aggregate, isNumbered = true, bytes = 10, destination = DESTINATION }: Emitted): StorableEvent {
  return {
    id: randomUUID(),
    type: 'tested',
    aggregateType: 'test',
    aggregateId: aggregate ?? randomUUID(),
    payload: '{}',
    payloadBytes: bytes,
    headers: '{}',
    version: 1,
    orderingKey: aggregate !== undefined && isNumbered ? orderingKey('test', aggregate) : undefined,
    orderedFor: aggregate !== undefined && !isNumbered ? [destination] : undefined,
    destinations: [destination],
    isPrivate: true,
  };
}

/** One statement, so that the differential test asks once for each step. */
const stateSql = (completion: Completion): string => `select jsonb_build_object(
  'deliveries', (select coalesce(jsonb_agg(jsonb_build_object('id', d.id::text,
      'status', case d.status when 0 then 'pending' when 1 then 'dead' else 'done' end, 'holdsKey', d.holds_key,
      'attempts', d.attempts, 'availableAt', ${MS('d.available_at')}, 'leaseUntil', ${MS('d.lease_until')},
      'token', d.lease_version::text, 'error', d.last_error) order by d.id), '[]') from ${names.delivery} d),
  'breakers', (select coalesce(jsonb_agg(jsonb_build_object('destination', t.destination, 'failures', t.failures,
      'resumeAt', ${MS('t.resume_at')}) order by t.destination), '[]')
    from ${names.destination} t),
  'archive', (select coalesce(jsonb_agg(a.id::text order by a.id), '[]') from ${names.archive} a
    -- The in-memory store keeps no history, so the rows that are archived only for theirs are left out.
    where ${completion === 'archive'} or a.outcome = 'discarded' or a.history is null)) as state`;

/** SQL says null where the stores say undefined. */
function withUndefined(state: QueueState | undefined, tokens: string[]): QueueState {
  if (state === undefined) throw new Error('the state was not answered');
  const blank = <T>(value: T | null | undefined): T | undefined => value ?? undefined;
  return {
    deliveries: state.deliveries.map(
      (one): DeliveryState => ({
        ...one,
        token: String(tokens.indexOf(one.token)),
        leaseUntil: blank(one.leaseUntil),
        error: blank(one.error),
      }),
    ),
    breakers: state.breakers,
    archive: state.archive,
  };
}
