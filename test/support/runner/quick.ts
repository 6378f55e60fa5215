import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { needsOf, ROOT } from './needs.js';

/** The core of the library. Subfolders count only if they are listed. */
export const CORE: readonly string[] = [
  'test/core/emit',
  'test/core/transaction',
  'test/core/emit/store',
  'test/core/dispatch/queue',
  'test/core/dispatch',
  'test/core/inbox',
  'test/core/listeners',
  'test/core/schema',
  'test/http/routes',
];

/** A file is left to the full run if its path contains one of these. */
const SLOW: readonly string[] = [
  // Load, random sequences and query plans.
  '-load.spec',
  '-races.spec',
  '-differential.spec',
  'order-across-dispatchers',
  'dispatch-claim-plan',
  'dispatch-hot-updates',
  'narrow-claims',
  'long-aggregate',
  // Waits for leases and timeouts.
  'dispatch-lease',
  'dispatch-renewal',
  'dispatch-shutdown',
  'database-outage',
  'transaction-contract',
  'differences-from-typeorm',
  'slow-transactions',
  'listeners/batch-',
  // A new database or process for each of many cases.
  '-other-libraries.spec',
  'dispatch/hooks',
  'dispatch-error-texts',
  'global-enhancers',
  'schema-names',
];

/** The files of `npm run test:quick`: those of the core that are not slow, and need only the sources and PostgreSQL. */
export function quickTests(slow: readonly string[] = SLOW): string[] {
  const files = CORE.flatMap(specsIn);
  const unused = slow.filter((part) => !files.some((file) => file.includes(part)));
  if (unused.length > 0) throw new Error(`No test file matches these entries of quick.ts: ${unused.join(', ')}`);

  return files.filter((file) => !slow.some((part) => file.includes(part)) && needsOnlyPostgres(file));
}

function specsIn(folder: string): string[] {
  return readdirSync(join(ROOT, folder))
    .filter((name) => name.endsWith('.spec.ts'))
    .map((name) => `${folder}/${name}`);
}

function needsOnlyPostgres(file: string): boolean {
  const { build, servers, systemPackages } = needsOf([join(ROOT, file)]);
  return !build && servers.length === 0 && !systemPackages;
}
