import { copyFile, mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gunzipSync } from 'node:zlib';
import { inboxMigrations, outboxMigrations } from 'nestjs-transactional-outbox';
import { webhookMigrations } from 'nestjs-transactional-outbox/webhooks';
import { build } from 'rolldown';
import { DataSource } from 'typeorm';
import { onTestFinished } from 'vitest';

export type Version = 'old' | 'new';

export const PATIENT = { timeoutMs: 120_000, intervalMs: 100 };

const pathOf = (name: string): string => fileURLToPath(new URL(name, import.meta.url));

/** Compiles an application of this folder once. Its `old` copy imports the release's library, and its `new` copy the current build. */
export async function installPrograms(release: string, source: string): Promise<Record<Version, string>> {
  // In the repository, so that both copies find Nest and TypeORM.
  await mkdir(pathOf('.tmp'), { recursive: true });
  const folder = await mkdtemp(pathOf('.tmp/programs-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const programs = { old: join(folder, 'old/app.mjs'), new: join(folder, 'app.mjs') };
  await build({
    input: pathOf(source),
    platform: 'node',
    external: (id) => !/^[./\0]|^@oxc-project/.test(id),
    transform: { decorator: { legacy: true, emitDecoratorMetadata: true } },
    output: { file: programs.new },
  });

  // Node resolves the name of the enclosing package before it looks into node_modules.
  const manifest = { name: 'nestjs-transactional-outbox', exports: { '.': './library.mjs', './*': './library.mjs' } };
  const library = gunzipSync(await readFile(pathOf(`../${release}/library.mjs.gz`)));
  await mkdir(join(folder, 'old'));
  await writeFile(join(folder, 'old/package.json'), JSON.stringify(manifest));
  await writeFile(join(folder, 'old/library.mjs'), library);
  await copyFile(programs.new, programs.old);
  return programs;
}

/** Does what `typeorm migration:run` does. */
export async function runMigrations(url: string): Promise<void> {
  const migrations = [...outboxMigrations(), ...inboxMigrations(), ...webhookMigrations()];
  const dataSource = await new DataSource({ type: 'postgres', url, migrations }).initialize();
  await dataSource.runMigrations().finally(() => dataSource.destroy());
}
