import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { promisify } from 'node:util';
import type { TestingModule } from '@nestjs/testing';
import { TypeOrmModule } from '@nestjs/typeorm';
import { OutboxModule, OutboxService, outboxAndInboxMigrations } from 'nestjs-transactional-outbox';
import { drain } from 'nestjs-transactional-outbox/testing';
import type { MigrationInterface, QueryRunner } from 'typeorm';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { clientProgramsOf } from '../../operations/recovery/tools.js';
import { ModuleHarness } from '../../support/module-harness.js';
import { ItemSold, Mail } from '../listeners/listener-app.js';

const MANUAL = readFileSync(new URL('../../../docs/operations/migrations.md', import.meta.url), 'utf8');
/** The time stamp that the manual recommends. */
const OLDER = Number(/If you squash[^`]*`(\d{13})`/.exec(MANUAL)?.[1]);
const NEWER = 1_800_000_000_000;

describe('migrations that are squashed into a schema-only dump', () => {
  const harness = new ModuleHarness();
  let dump: string | undefined;

  async function start(migrations: (new () => MigrationInterface)[], url?: string): Promise<TestingModule> {
    const options = { url: url ?? (await harness.emptyDatabase()).url, migrations, migrationsRun: true };
    const typeOrm = TypeOrmModule.forRoot({ type: 'postgres', retryAttempts: 0, ...options });
    const outbox = OutboxModule.forRoot({ listeners: true, dispatcher: { schedule: false } });
    return harness.start({ imports: [typeOrm, outbox], providers: [Mail] });
  }

  function squashedAt(timestamp: number): new () => MigrationInterface {
    return class {
      readonly name = `Squashed${timestamp}`;
      async up(runner: QueryRunner): Promise<void> {
        await runner.query(`${dump}; reset all`);
      }
      down = (): Promise<void> => Promise.resolve();
    };
  }

  beforeAll(async () => {
    const database = await harness.emptyDatabase();
    await start(outboxAndInboxMigrations(), database.url);
    const folder = await clientProgramsOf(database);
    if (folder === undefined) return;
    const flags = ['--schema-only', '--exclude-table=migrations*', '--dbname', database.url];
    const { stdout } = await promisify(execFile)(`${folder}/pg_dump`, flags);
    dump = stdout.replaceAll(/^\\.*$/gm, ''); // commands of psql
  });
  beforeEach(({ skip }) => skip(dump === undefined, 'the server has no pg_dump'));
  afterAll(() => harness.end());

  it.each([
    ["with a time stamp before the library's migrations", () => [squashedAt(OLDER), ...outboxAndInboxMigrations()]],
    ["without the library's migrations", () => [squashedAt(NEWER)]],
  ])('build a working database %s', async (_, migrations) => {
    expect(OLDER).not.toBeNaN();
    const app = await start(migrations());
    const outbox = app.get(OutboxService);
    const sold = (sku: string): ItemSold => Object.assign(new ItemSold(), { sku });
    await outbox.transaction(async () => {
      await outbox.emit(sold('lamp'));
      await outbox.emit(sold('desk'), { deliverAt: new Date(0), dedupeKey: 'desk' });
    });
    await drain(app);
    expect(app.get(Mail).seen.toSorted()).toEqual(['desk', 'lamp']);
  });

  it("fail with a time stamp after the library's migrations", async () => {
    await expect(start([squashedAt(NEWER), ...outboxAndInboxMigrations()])).rejects.toThrow('already exists');
  });
});
