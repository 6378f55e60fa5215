// Writes the fixtures of the last release in releases.json. It runs in a built checkout of that release, with
// DATABASE_URL naming an empty database and pg_dump on the path:
//   node test/release/write-fixtures.mjs
import 'reflect-metadata';
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { inboxSchemaSql, outboxSchemaSql } from 'nestjs-transactional-outbox';
import { webhookSchemaSql } from 'nestjs-transactional-outbox/webhooks';
import { createVitest } from 'vitest/node';
import releases from './releases.json' with { type: 'json' };

/** Comments, psql commands and session settings. */
const NOT_DATA = /^(--|\\|SET |SELECT pg_catalog\.set_config|$)/;
const pathOf = (name) => fileURLToPath(new URL(name, import.meta.url));

function dumpAfter(scripts) {
  for (const script of scripts) execFileSync(process.execPath, [script], { stdio: 'inherit' });
  const dump = execFileSync('pg_dump', ['--inserts', '--no-owner', process.env.DATABASE_URL], { encoding: 'utf8' });
  const lines = dump.split('\n').filter((line) => !NOT_DATA.test(line));
  return `${lines.join('\n')}\n`;
}

/** Vitest compiles the TypeScript, and resolves the library to its sources. */
async function publicSurface() {
  const vitest = await createVitest('test', { watch: false });
  const { readPublicSurface } = await vitest.projects[0].import(pathOf('public-surface.ts'));
  return readPublicSurface().finally(() => vitest.close());
}

function hashOf(script) {
  return { length: script.length, sha256: createHash('sha256').update(script).digest('hex') };
}

const folder = pathOf(releases.at(-1));
const writers = releases.map((release) => pathOf(`${release}/write-database.mjs`)).filter(existsSync);
const [outbox, inbox] = [outboxSchemaSql(), inboxSchemaSql()];
const files = {
  'outbox.sql': outbox,
  'inbox.sql': inbox,
  'webhooks.sql': webhookSchemaSql(),
  'migrations.json': `${JSON.stringify({ outbox: hashOf(outbox), inbox: hashOf(inbox) }, null, 2)}\n`,
  'database.sql': dumpAfter(writers),
  'partitioned.sql': dumpAfter([pathOf('partition-database.mjs')]),
  'surface.txt': `${(await publicSurface()).join('\n')}\n`,
};
for (const [name, text] of Object.entries(files)) writeFileSync(`${folder}/${name}`, text);
