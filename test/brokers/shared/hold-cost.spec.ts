import pg from 'pg';
import { expect, it, onTestFinished } from 'vitest';
import { readNextHeldSql, readParkedSql } from '../../../libs/outbox/src/brokers/shared/parking/holds.sql.js';
import { lastHeld } from '../../../libs/outbox/src/core/inbox/store/inbox.sql.js';
import { resolveInboxNames } from '../../../libs/outbox/src/core/schema/inbox-schema.js';
import { createMigratedDatabase } from '../../support/database.js';

const names = resolveInboxNames();

it.each(['force_custom_plan', 'force_generic_plan'])(
  'one step in a line of 60,000 messages reads only a few pages, with %s',
  async (mode) => {
    const database = await createMigratedDatabase();
    const client = new pg.Client(database.url);
    onTestFinished(async () => {
      await client.end();
      await database.drop();
    });
    await client.connect();
    // The statistics know one aggregate, and half of its line has been redriven since.
    await client.query(`set plan_cache_mode = ${mode};
      alter table processed_events_failed set (autovacuum_enabled = false);
      insert into processed_events_failed (consumer_name, message_id, last_error, parked_at, aggregate_digest, hold)
      select 'ledger', n, '', now(), 'a', 'waits' from generate_series(1, 60000) n;
      analyze processed_events_failed;
      delete from processed_events_failed where id <= 30000`);
    const pagesOf = async (sql: string, values: string): Promise<number> => {
      await client.query(`deallocate all; prepare step as ${sql}`);
      const { rows } = await client.query(`explain (analyze, buffers, format json) execute step(${values})`);
      const [{ Plan: plan }] = rows[0]['QUERY PLAN'];
      return plan['Shared Hit Blocks'] + plan['Shared Read Blocks'];
    };
    const pages = [
      await pagesOf(lastHeld(names, '$1::text', '$2::text'), "'ledger', 'a'"),
      await pagesOf(lastHeld(names, '$1::text', '$2::text'), "'ledger', 'b'"),
      await pagesOf(readNextHeldSql(names), "'ledger', 'a', 30000"),
      await pagesOf(readNextHeldSql(names), "'ledger', 'b', 0"),
      await pagesOf(readParkedSql(names), '45000'),
    ];
    expect(pages.filter((count) => count > 20)).toEqual([]);
  },
);
