import { availableParallelism } from 'node:os';
import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vitest/config';
import { parseCLI } from 'vitest/node';
import library from './libs/outbox/package.json' with { type: 'json' };
import { CONDITION_TIMEOUT_MS } from './test/support/eventually.js';
import { LIST_TESTS } from './test/support/runner/list-tests.js';
import { LongestFirst } from './test/support/runner/longest-first.js';
import { RELEASE_TESTS } from './test/support/runner/release-tests.js';
import { testsOfOtherSuites } from './test/support/runner/suites.js';
import { countWorkers, readConnectionLimit } from './test/support/runner/workers.js';

const source = (path: string): string => fileURLToPath(new URL(path, import.meta.url));

/** Each subpath that the package exports, and the source that it is built from. */
const subpaths = Object.entries(library.exports).flatMap(([name, target]) =>
  name.startsWith('./') && typeof target === 'object' && name !== './package.json'
    ? {
        find: new RegExp(`^nestjs-transactional-outbox/${name.slice(2)}$`),
        replacement: source(`libs/outbox/src/${target.default.replace(/^\.\/dist\/(.*)\.js$/, '$1.ts')}`),
      }
    : [],
);

const TESTS = ['test/**/*.spec.ts', 'bench/test/**/*.spec.ts', 'apps/*/test/**/*.spec.ts'];
const EXCLUDED = [
  '**/node_modules/**',
  '**/dist/**',
  // Running tests write applications, with their specs, into hidden folders.
  'test/**/.*/**',
  'test/package/compat/template/**',
  'test/package/grown/application/**',
  ...testsOfOtherSuites(process.argv.slice(2)),
  // Vitest does not pass `--exclude` on to projects.
  ...(parseCLI(['vitest', ...process.argv.slice(2)]).options.exclude ?? []),
];
/** typeorm-transactional changes TypeORM's classes for good, so no other file may run in that process. */
const PATCHES_TYPEORM = 'test/core/transaction/*-other-libraries.spec.ts';
/** They create millions of promises, and every AsyncLocalStorage that earlier files have used makes each one slower. */
const SIMULATIONS = 'test/system/simulation/**/*.spec.ts';
/** They leave a listener or a transaction hanging on purpose. Its timers would go on, and could log, in later files. */
const LEAVE_WORK_HANGING = [
  'test/core/listeners/batch-failures.spec.ts',
  'test/core/listeners/batch-isolate.spec.ts',
  'test/core/listeners/hanging-callback.spec.ts',
  'test/core/listeners/slow-calls.spec.ts',
  'test/core/transaction/reserve/borrowing.spec.ts',
];
const ISOLATED = [PATCHES_TYPEORM, SIMULATIONS, ...LEAVE_WORK_HANGING];

const ours = {
  resolve: {
    // Tests run against the sources.
    alias: [
      ...subpaths,
      { find: /^nestjs-transactional-outbox$/, replacement: source('libs/outbox/src/index.ts') },
      { find: /^orders-app\/(.*)\.js$/, replacement: source('apps/orders/src/$1.ts') },
      { find: /^order-events$/, replacement: source('support/order-events/src/index.ts') },
    ],
  },
  // The root tsconfig.json holds no files, so its decorator options do not reach the tests by themselves.
  oxc: { decorator: { legacy: true, emitDecoratorMetadata: true } },
};
const PATIENCE = {
  setupFiles: ['test/support/setup.ts'],
  // As long as possible for a busy machine, but less than the minute that tests give a timer which must not be waited for.
  testTimeout: 55_000,
  hookTimeout: 180_000,
  expect: { poll: { timeout: CONDITION_TIMEOUT_MS } },
};

const shared = {
  ...ours,
  test: {
    ...PATIENCE,
    name: 'shared',
    // Loading Nest and TypeORM for each file took longer than many a file's tests.
    isolate: false,
    include: TESTS,
    exclude: [...EXCLUDED, ...ISOLATED, ...LIST_TESTS, ...RELEASE_TESTS],
  },
};

export default defineConfig({
  test: {
    // Here and not in a project, each of which would start a server of its own.
    globalSetup: ['test/support/global-setup.ts'],
    reporters: [
      './test/support/failure-log-reporter.ts',
      'default',
      './test/support/durations-reporter.ts',
      './test/support/closing-line-reporter.ts',
    ],
    // Otherwise the reporter lists every test that takes more than 300 ms.
    slowTestThreshold: Number.POSITIVE_INFINITY,
    pool: 'forks',
    maxWorkers: countWorkers(availableParallelism(), await readConnectionLimit(process.env.DATABASE_URL)),
    sequence: { sequencer: LongestFirst },
    projects: [
      shared,
      { ...ours, test: { ...shared.test, name: 'lists', include: [...LIST_TESTS], exclude: EXCLUDED } },
      { ...ours, test: { ...PATIENCE, name: 'isolated', include: ISOLATED, exclude: [...EXCLUDED, ...RELEASE_TESTS] } },
      {
        ...ours,
        test: {
          ...PATIENCE,
          // typeorm-transactional has two storage drivers, and a process can choose only once.
          name: 'isolated, second driver',
          include: ['test/core/transaction/propagation-of-other-libraries.spec.ts'],
          exclude: EXCLUDED,
          env: { TRANSACTIONAL_STORAGE: 'ASYNC_LOCAL_STORAGE' },
        },
      },
      {
        ...ours,
        // Applications with TypeORM 0.3 have ioredis 5.
        resolve: { alias: [...ours.resolve.alias, { find: /^ioredis$/, replacement: 'ioredis-5' }] },
        test: {
          ...PATIENCE,
          name: 'ioredis 5',
          include: [
            'test/brokers/redis-streams/{redis-streams,inbox-over-redis-streams,redis-failover,redis-addresses}.spec.ts',
            'test/brokers/bullmq/bullmq.spec.ts',
          ],
          env: { IOREDIS_PACKAGE: 'ioredis-5' },
          exclude: EXCLUDED,
        },
      },
      {
        ...ours,
        test: {
          ...PATIENCE,
          name: 'release',
          include: [...RELEASE_TESTS],
          exclude: EXCLUDED,
          // After all others, because a repetition uses the same folders and database names as the test that it repeats.
          sequence: { groupOrder: 1 },
        },
      },
    ],
  },
});
