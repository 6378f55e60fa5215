import { readdirSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { clients } from '../package/entries.js';
import { brokenRules, cruiseSources, describeViolations, repositoryRoot, ruleNames } from './cruise.js';
import { type Sources, withPlantedTree } from './planted-tree.js';

/** Fewer modules mean that the sources were not read, and then no rule can be broken. */
const MINIMUM_MODULES = 100;

const importing = (...specifiers: string[]): string => specifiers.map((name) => `import '${name}';\n`).join('');

/** Read from the disk, so that a new subject without a rule fails. */
const SUBJECTS = readdirSync(`${repositoryRoot}/libs/outbox/src/store`).filter((name) => !name.endsWith('.ts'));

/** One violation per rule, and nothing else wrong with it. */
const PLANTED: Readonly<Record<string, Sources>> = {
  'room-errors': { 'errors/planted.ts': importing('../runtime/index.js') },
  'room-runtime': { 'runtime/planted.ts': importing('../event/index.js') },
  'room-transaction': { 'transaction/planted.ts': importing('../runtime/index.js') },
  'room-telemetry': { 'telemetry/planted.ts': importing('../store/db/index.js') },
  'room-event': { 'event/planted.ts': importing('../transaction/index.js') },
  'room-transports': { 'transports/planted.ts': importing('../store/db/index.js') },
  'room-config': { 'config/planted.ts': importing('../store/db/index.js') },
  'room-store': { 'store/planted.ts': importing('../transports/index.js') },
  'room-emit': { 'emit/planted.ts': importing('../dispatch/index.js') },
  'room-inbox': { 'inbox/planted.ts': importing('../transports/index.js') },
  'room-inbox-servers': { 'inbox/adapters/sqs/planted.ts': importing('../../../transaction/index.js') },
  'root-entry-loads-no-server': {
    'index.ts': importing('./inbox/index.js'),
    'inbox/index.ts': importing('./nest/message-server/index.js'),
    'inbox/nest/message-server/index.ts': 'export const server = 1;\n',
  },
  'room-dispatch': { 'dispatch/planted.ts': importing('../transaction/index.js') },
  'room-relay': { 'relay/planted.ts': importing('../dispatch/index.js') },
  'room-ops': { 'ops/planted.ts': importing('../dispatch/index.js') },
  'room-cqrs': { 'cqrs/planted.ts': importing('../dispatch/index.js') },
  'room-cli': { 'cli/planted.ts': importing('../dispatch/index.js') },
  'room-testing': { 'testing/planted.ts': importing('../ops/index.js') },
  ...Object.fromEntries(
    clients.map(({ name, subpath }) => [
      `client-only-in-${subpath}`,
      { 'transports/memory/planted.ts': importing(name) },
    ]),
  ),
  'subjects-of-emit': { 'emit/planted.ts': importing('../store/replay/index.js') },
  'subjects-of-inbox': { 'inbox/planted.ts': importing('../store/replay/index.js') },
  'subjects-of-dispatch': { 'dispatch/planted.ts': importing('../store/replay/index.js') },
  'subjects-of-relay': { 'relay/planted.ts': importing('../store/replay/index.js') },
  ...Object.fromEntries(
    SUBJECTS.map((subject) => [
      `subjects-of-store/${subject}`,
      { [`store/${subject}/planted.ts`]: importing(`../${subject === 'replay' ? 'testing' : 'replay'}/index.js`) },
    ]),
  ),
  ...Object.fromEntries(
    [
      ['formats', 'sources'],
      ['sources', 'core'],
      ['core', 'nest'],
      ['nest', 'adapters/http'],
    ].map(([layer, above]) => [
      `inbox-layer-${layer}`,
      { [`inbox/${layer}/planted.ts`]: importing(`../${above}/part.js`), [`inbox/${above}/part.ts`]: 'export {};\n' },
    ]),
  ),
  'inbox-adapters-are-independent': {
    'inbox/adapters/golevelup/planted.ts': importing('../rabbitmq/part.js'),
    'inbox/adapters/rabbitmq/part.ts': 'export {};\n',
  },
  'inbox-known-layers-only': { 'inbox/pipeline/planted.ts': importing('../../errors/index.js') },
  'inbox-never-reaches-the-relay': {
    'inbox/planted.ts': importing('../store/migrations/index.js'),
    'store/migrations/index.ts': importing('../table-names.js'),
    'store/table-names.ts': importing('./relay/index.js'),
  },
  'emit-and-dispatch-never-reach-the-relay': {
    'dispatch/planted.ts': importing('../store/db/index.js'),
    'store/db/index.ts': importing('../table-names.js'),
    'store/table-names.ts': importing('./relay/index.js'),
  },
  'optional-client-only-in-store-relay': { 'dispatch/planted.ts': importing('pg-logical-replication') },
  'known-rooms-only': { 'utilities/planted.ts': importing('../errors/index.js') },
  'no-circular': { 'event/one.ts': importing('./two.js'), 'event/two.ts': importing('./one.js') },
  'no-deep-import-of-another-room': {
    'store/queue/claim.sql.ts': 'export const sql = 1;\n',
    'dispatch/planted.ts': importing('../store/queue/claim.sql.js'),
  },
  'root-entry-imports-no-transport-folder': {
    'inbox.module.ts': importing('./transports/index.js'),
    'transports/index.ts': importing('./http/index.js'),
  },
  'root-entry-loads-no-argument-parser': {
    'index.ts': importing('./cli/index.js'),
    'cli/index.ts': importing('./program.js'),
    'cli/program.ts': importing('commander'),
  },
  'root-entry-imports-no-dashboard': {
    'outbox.module.ts': importing('./ops/index.js'),
    'ops/index.ts': importing('./dashboard/index.js'),
    'ops/dashboard/index.ts': 'export const page = 1;\n',
  },
  'only-declared-packages': { 'store/planted.ts': importing('undeclared-package') },
};

describe('dependency table', () => {
  it('is kept by the library', { timeout: 120_000 }, async () => {
    const result = await cruiseSources(repositoryRoot);
    expect(describeViolations(result)).toEqual([]);
    const own = result.modules.filter(({ source }) => source.startsWith('libs/outbox/src/'));
    expect(own.length).toBeGreaterThan(MINIMUM_MODULES);
  });

  it('finds nothing wrong with a tree that keeps it', async () => {
    const allowed: Sources = {
      'index.ts': importing('./emit/index.js', './ops/index.js', './transports/index.js'),
      'transports/transport.ts': 'export const port = 1;\n',
      'transports/http/planted.ts': importing('undici', '../transport.js', '../../event/index.js'),
      'transports/rabbitmq/index.ts': importing('amqplib', 'amqp-connection-manager'),
      'store/queue/claim.sql.ts': 'export const sql = 1;\n',
      'store/planted.ts': importing('./queue/claim.sql.js', '../transaction/index.js', 'node:crypto'),
      'testing/planted.ts': importing('../transports/memory/index.js', '../dispatch/index.js'),
      'cli/main.ts': importing('commander', '../ops/index.js', '../inbox/index.js'),
    };
    expect(describeViolations(await withPlantedTree(allowed, cruiseSources))).toEqual([]);
  });

  it.each(Object.entries(PLANTED))('%s is seen red', async (rule, planted) => {
    expect(brokenRules(await withPlantedTree(planted, cruiseSources))).toEqual([rule]);
  });

  it('has no rule without a planted violation', async () => {
    const rules = ruleNames(await withPlantedTree({}, cruiseSources));
    expect(rules.toSorted()).toEqual(Object.keys(PLANTED).toSorted());
  });

  it.each(clients)('a type import of $name counts as an import', async ({ name, subpath }) => {
    const planted = { 'index.ts': `import type { Client } from '${name}';\nexport type Planted = Client;\n` };
    expect(brokenRules(await withPlantedTree(planted, cruiseSources))).toEqual([`client-only-in-${subpath}`]);
  });
});
