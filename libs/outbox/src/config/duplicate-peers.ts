import { existsSync, realpathSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Logger } from '@nestjs/common';

/** class-validator is absent because its copies share one global registry. */
const CONSEQUENCES = {
  typeorm: 'The DataSource cannot be injected by its class',
  'class-transformer': '@Type and @Transform on event classes are ignored',
  '@nestjs/common': 'Rejected requests can receive the wrong status',
  '@nestjs/core': "Nest's own providers cannot be injected",
  '@nestjs/microservices': 'Broker servers may not be recognized',
  '@nestjs/schedule': 'The scheduler cannot be injected',
  '@nestjs/terminus': 'The health indicator may not be recognized',
};

/** Logs instead of throwing: a bundler's alias can merge the copies, and some applications work with both. */
export function reportDuplicatePeers(): void {
  for (const [name, consequence] of Object.entries(CONSEQUENCES)) {
    const [ofApplication, ofLibrary] = copiesOf(name);
    if (ofApplication === undefined || ofLibrary === undefined || ofApplication === ofLibrary) continue;
    new Logger('Outbox').error(
      `Two copies of ${name} are installed: the application resolves ${ofApplication}, nestjs-transactional-outbox resolves ${ofLibrary}. ${consequence}. Run "npm dedupe", or install the library from a tarball instead of linking it.`,
    );
  }
}

function copiesOf(name: string): readonly (string | undefined)[] {
  try {
    return [applicationDirectory(), dirname(fileURLToPath(import.meta.url))].map((directory) =>
      findPackage(name, directory),
    );
  } catch {
    return []; // A bundle may have no file URL, and a sandbox may deny access.
  }
}

/** The directory of the main script, unless that belongs to a test runner or a process manager. */
function applicationDirectory(): string {
  const script = process.argv[1];
  return script === undefined || script.includes('node_modules') ? process.cwd() : dirname(script);
}

function findPackage(name: string, directory: string): string | undefined {
  const candidate = join(directory, 'node_modules', name);
  if (existsSync(join(candidate, 'package.json'))) return realpathSync(candidate);
  return dirname(directory) === directory ? undefined : findPackage(name, dirname(directory));
}
