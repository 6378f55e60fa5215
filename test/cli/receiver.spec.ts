import { inboxSchemaSql } from 'nestjs-transactional-outbox';
import { expect, it, onTestFinished } from 'vitest';
import { createTestDatabase } from '../support/database.js';
import { outboxHere } from './outbox-cli.js';

async function receiver() {
  const database = await createTestDatabase();
  onTestFinished(() => database.drop());
  await database.query(inboxSchemaSql());
  return { database, cli: (command: string) => outboxHere([command, '--url', database.url]) };
}

it('doctor checks the inbox of a database that has no outbox', async () => {
  const { database, cli } = await receiver();
  const { code, out } = await cli('doctor');
  expect([code, out]).toEqual([0, expect.stringMatching(/^ok +inbox tables/m)]);
  expect(out).not.toMatch(/outbox tables|dedupe window/);
  const [index] = await database.query<{ name: string }>(
    `select indexrelid::regclass::text as name from pg_index where indrelid = 'processed_events'::regclass and not indisunique`,
  );
  await database.query(`drop index ${index?.name}`);
  expect((await cli('doctor')).out).toContain(index?.name);
});

it("doctor does not take its own pool for the application's", async () => {
  const { out } = await (await receiver()).cli('doctor');
  expect(out).toContain('pool sizes are unknown without --config');
});

it('a command for the outbox names those for the inbox, and does not advise a migration', async () => {
  const { code, err } = await (await receiver()).cli('status');
  expect([code, err]).toEqual([
    1,
    expect.stringMatching(/has an inbox and no outbox\. Use `outbox inbox parked --url/),
  ]);
});
