import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { clients } from '../package/entries.js';

/** File names below libs/outbox/src, with their content. */
export type Sources = Readonly<Record<string, string>>;

const CLIENTS = [...clients.map(({ name }) => name), 'commander', 'pg-logical-replication'];

/** Writes a library that consists of `planted`, calls `look` with its root, and removes it. */
export async function withPlantedTree<Result>(
  planted: Sources,
  look: (root: string) => Promise<Result>,
): Promise<Result> {
  const root = await mkdtemp(join(tmpdir(), 'planted-tree-'));
  const write = async (path: string, content: string): Promise<void> => {
    await mkdir(dirname(join(root, path)), { recursive: true });
    await writeFile(join(root, path), content);
  };
  try {
    const declared = Object.fromEntries(CLIENTS.map((name) => [name, '*']));
    await write('libs/outbox/package.json', JSON.stringify({ name: 'planted', dependencies: declared }));
    for (const name of [...CLIENTS, 'undeclared-package']) {
      await write(`node_modules/${name}/package.json`, JSON.stringify({ name, version: '1.0.0', main: 'index.js' }));
      await write(`node_modules/${name}/index.js`, '');
    }
    for (const [path, content] of Object.entries(planted)) {
      await write(`libs/outbox/src/${path}`, content);
    }
    return await look(root);
  } finally {
    await rm(root, { recursive: true, force: true });
  }
}
