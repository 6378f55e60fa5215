import { readdirSync } from 'node:fs';
import { dirname, relative } from 'node:path';
import { describe, expect, it } from 'vitest';
import { clients } from '../package/entries.js';
import { brokenRules, cruiseSources, describeViolations, repositoryRoot, ruleNames } from './cruise.js';
import { type Sources, withPlantedTree } from './planted-tree.js';

/** Files of which each imports the next. A name without `.ts` is a package. */
function chain(...names: string[]): Sources {
  const importOf = (file: string, next = 'node:crypto') =>
    `import '${next.endsWith('.ts') ? `./${relative(dirname(file), next).replace(/ts$/, 'js')}` : next}';\n`;
  return Object.fromEntries(
    names.flatMap((name, index) => (name.endsWith('.ts') ? [[name, importOf(name, names[index + 1])]] : [])),
  );
}

/** Read from the disk, so that a new folder without a rule fails. */
const foldersIn = (parent: string) =>
  readdirSync(`${repositoryRoot}/libs/outbox/src/${parent}`).filter((name) => !name.includes('.'));

/** For each rule, a tree that breaks only that rule. */
const PLANTED: Readonly<Record<string, Sources>> = {
  ...Object.fromEntries([
    ...foldersIn('').map((part) => [
      `imports-of-${part}`,
      chain(`${part}/a.ts`, part === 'cqrs' ? 'http/b.ts' : 'cqrs/b.ts'),
    ]),
    ...foldersIn('core').map((folder) => [
      `imports-of-core/${folder}`,
      chain(`core/${folder}/a.ts`, `core/${folder === 'dispatch' ? 'inbox' : 'dispatch'}/b.ts`),
    ]),
    ...clients.map(({ name, subpath }) => [`client-only-in-${subpath}`, chain('formats/a.ts', name)]),
  ]),
  'client-only-in-wal': chain('core/dispatch/a.ts', 'pg-logical-replication'),
  'known-folders-in-src/': chain('utilities/a.ts', 'core/event/b.ts'),
  'known-folders-in-src/core/': chain('core/utilities/a.ts', 'core/event/b.ts'),
  'brokers-are-independent': chain('brokers/kafka/a.ts', 'brokers/nats/b.ts'),
  'transports-know-no-tables': chain('brokers/kafka/a.ts', 'core/database/b.ts'),
  'dispatch-store-is-below-dispatch': chain('core/dispatch/store/a.ts', 'core/dispatch/claim/b.ts'),
  'root-entry-loads-no-subpath': chain('index.ts', 'http/routes/a.ts', 'http/transport/b.ts'),
  'root-entry-loads-no-client': chain('index.ts', 'cli/a.ts', 'commander'),
  'no-circular': { 'core/event/a.ts': "import './b.js';", 'core/event/b.ts': "import './a.js';" },
  'only-declared-packages': chain('core/event/a.ts', 'undeclared-package'),
};

// `npm run check` applies the rules to the library.
describe('the import rules', () => {
  it('accept a tree that follows them', async () => {
    const allowed = {
      ...chain('index.ts', 'operations/a.ts', 'core/emit/a.ts', 'core/database/a.ts'),
      ...chain('testing/a.ts', 'http/transport/a.ts', 'undici'),
      ...chain('brokers/kafka/a.ts', 'brokers/shared/sending/a.ts', 'core/transport/a.ts'),
      ...chain('wal/cli/a.ts', 'cli/a.ts', 'commander'),
    };
    expect(describeViolations(await withPlantedTree(allowed, cruiseSources))).toEqual([]);
  });

  it.each(Object.entries(PLANTED))('%s reports a planted violation', async (rule, planted) => {
    expect(brokenRules(await withPlantedTree(planted, cruiseSources))).toEqual([rule]);
  });

  it.each(foldersIn('').filter((part) => part !== 'core'))('reject an import of %s/ in core/', async (part) => {
    const planted = chain('core/inbox/a.ts', `${part}/b.ts`);
    expect(brokenRules(await withPlantedTree(planted, cruiseSources))).toEqual(['imports-of-core']);
  });

  it('reject an import of a private file in webhooks/', async () => {
    const planted = chain('webhooks/a.ts', 'core/emit/b.ts');
    expect(brokenRules(await withPlantedTree(planted, cruiseSources))).toEqual(['imports-of-webhooks']);
  });

  it('are each tested with a deliberate violation', async () => {
    const rules = ruleNames(await withPlantedTree(chain('index.ts'), cruiseSources));
    expect(rules.toSorted()).toEqual(Object.keys(PLANTED).toSorted());
  });

  it.each(clients)('count a type import of $name as an import', async ({ name, subpath }) => {
    const planted = { 'formats/a.ts': `import type { Client } from '${name}';\nexport type Planted = Client;\n` };
    expect(brokenRules(await withPlantedTree(planted, cruiseSources))).toEqual([`client-only-in-${subpath}`]);
  });
});
