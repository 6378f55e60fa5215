import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';

const PAGES = ['kafka', 'nats', 'rabbitmq', 'redis-streams', 'sqs'];

/** Writes the first code block of "Publishing" and of "Consuming" of each transport page to a file. Returns the paths. */
export async function extractDocumentedSetups() {
  const folder = fileURLToPath(new URL('dist/documented/', import.meta.url));
  await mkdir(folder, { recursive: true });
  await writeFile(`${folder}order-placed.event.ts`, "export { OrderPlaced } from 'order-events';\n");
  const files = [];
  const write = (name, code) => {
    files.push(`${folder}${name}.ts`);
    return writeFile(files.at(-1), code);
  };
  for (const page of PAGES) {
    const text = await readFile(new URL(`../../docs/transports/${page}.md`, import.meta.url), 'utf8');
    for (const section of ['Publishing', 'Consuming']) {
      const code = /^```ts.*\n([\s\S]*?)^```$/m.exec(text.split(`\n## ${section}\n`)[1] ?? '')?.[1];
      if (code === undefined) throw new Error(`docs/transports/${page}.md has no code block under "${section}".`);
      await write(`${page}-${section.toLowerCase()}`, code);
      if (page === 'redis-streams') await write(`redis-cluster-${section.toLowerCase()}`, withCluster(code));
      if (page === 'redis-streams') await write(`redis-ordered-${section.toLowerCase()}`, withActiveConsumer(code));
    }
  }
  return files;
}

/** Applies the changes that the page's section on the active consumer asks for. */
function withActiveConsumer(code) {
  return code.replace('group:', 'activeConsumer: true, concurrency: 64, group:');
}

/** Applies the one change that the page's section on Redis Cluster asks for. */
function withCluster(code) {
  return `import { Cluster } from 'ioredis';\n${code.replace(/redis: (.*),/, 'redis: () => new Cluster([$1]),')}`;
}
