// record-release.ts copies this folder to the built checkout of a release, and runs this file at its root. The library,
// the other packages and public-surface.ts are therefore those of the release.
//   write-fixtures.ts <output folder> <writer>...
import 'reflect-metadata';
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { startEmbeddedPostgres } from 'embedded-postgres-server';
import { inboxSchemaSql, outboxSchemaSql } from 'nestjs-transactional-outbox';
import { webhookSchemaSql } from 'nestjs-transactional-outbox/webhooks';
import { createVitest } from 'vitest/node';
import { bundleDispatcher, bundleLibrary } from './bundles.js';

/** Comments, psql commands and session settings. */
const NOT_DATA = /^(--|\\|SET |SELECT pg_catalog\.set_config|$)/;
const WRITER_TIMEOUT_MS = 300_000;

const [output, ...writers] = process.argv.slice(2);
if (output === undefined) throw new Error('Run "npm run record:release" instead of this file.');

const [outbox, inbox] = [outboxSchemaSql(), inboxSchemaSql()];
const files = {
  'outbox.sql': outbox,
  'inbox.sql': inbox,
  'webhooks.sql': webhookSchemaSql(),
  'migrations.json': `${JSON.stringify({ outbox: hashOf(outbox), inbox: hashOf(inbox) }, null, 2)}\n`,
  ...(await dumpDatabases()),
  'surface.txt': `${(await publicSurface()).join('\n')}\n`,
  'dispatcher.mjs.gz': await bundleDispatcher(),
  'library.mjs.gz': await bundleLibrary(),
};
for (const [name, content] of Object.entries(files)) writeFileSync(join(output, name), content);

async function dumpDatabases(): Promise<Record<string, string>> {
  const { url, stop } = await startEmbeddedPostgres();
  try {
    return {
      'database.sql': dumpAfter(writers, url),
      'partitioned.sql': dumpAfter(['test/release/record/partition-database.mjs'], url),
    };
  } finally {
    await stop();
  }
}

function dumpAfter(scripts: readonly string[], url: string): string {
  const env = { ...process.env, DATABASE_URL: url };
  for (const script of scripts) {
    execFileSync(process.execPath, [script], { env, stdio: 'inherit', timeout: WRITER_TIMEOUT_MS });
  }
  const dump = execFileSync('pg_dump', ['--inserts', '--no-owner', url], { encoding: 'utf8', maxBuffer: Infinity });
  const lines = dump.split('\n').filter((line) => !NOT_DATA.test(line));
  return `${lines.join('\n')}\n`;
}

/** Vitest compiles the TypeScript, and resolves the library to its sources. */
async function publicSurface(): Promise<string[]> {
  const vitest = await createVitest('test', { watch: false });
  try {
    const path = resolve('test/release/public-surface.ts');
    const reader = await vitest.getProjectByName('shared').import<typeof import('../public-surface.js')>(path);
    return await reader.readPublicSurface();
  } finally {
    await vitest.close();
  }
}

function hashOf(script: string): { length: number; sha256: string } {
  return { length: script.length, sha256: createHash('sha256').update(script).digest('hex') };
}
