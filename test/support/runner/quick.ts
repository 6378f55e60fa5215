import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { needsOf, ROOT } from './needs.js';

/** The core of the library. */
export const CORE = [
  'test/emit',
  'test/transaction',
  'test/event-log',
  'test/queue',
  'test/dispatch',
  'test/inbox',
  'test/migrations',
] as const;

/** Files and folders of the core that only the full run includes. */
const LEFT_OUT = [
  // They wait for leases and timeouts, or generate load.
  'test/dispatch/dispatch-lease.spec.ts',
  'test/dispatch/dispatch-renewal.spec.ts',
  'test/dispatch/dispatch-shutdown.spec.ts',
  'test/dispatch/order-across-dispatchers.spec.ts',
  'test/queue/dispatch-claim-plan.spec.ts',
  'test/queue/late-committer-load.spec.ts',
  // It repeats the life of a schema for many names.
  'test/migrations/schema-names.spec.ts',
  // Each needs a process of its own.
  'test/transaction/emit-beside-other-libraries.spec.ts',
  'test/transaction/propagation-of-other-libraries.spec.ts',
  // Not the inbox over HTTP.
  'test/inbox/brokers',
];

/** The files of `npm run test:quick`: those of the core that need only the sources and PostgreSQL. */
export function quickTests(leftOut: readonly string[] = LEFT_OUT): string[] {
  const missing = leftOut.filter((path) => !existsSync(join(ROOT, path)));
  if (missing.length > 0) throw new Error(`test/support/runner/quick.ts names missing paths: ${missing.join(', ')}`);

  return CORE.flatMap(specsIn)
    .filter((file) => !leftOut.some((path) => file === path || file.startsWith(`${path}/`)))
    .filter((file) => {
      const { build, servers, systemPackages } = needsOf([join(ROOT, file)]);
      return !build && servers.length === 0 && !systemPackages;
    });
}

function specsIn(folder: string): string[] {
  return readdirSync(join(ROOT, folder), { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.spec.ts'))
    .map((name) => `${folder}/${name}`);
}
