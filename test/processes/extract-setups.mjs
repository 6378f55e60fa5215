import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';

const PAGES = ['kafka', 'nats', 'rabbitmq', 'redis-streams', 'sqs'];
const ACTIVE = 'activeConsumer: true,';

/**
 * Writes the first code block of "Publishing" and of "Consuming" of each transport page to a file. Returns the paths. Redis and
 * JetStream consumers compete, except in the setups `redis-ordered` and `<page>-unchanged`.
 */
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
      const competing = code.replace(ACTIVE, 'activeConsumer: false,');
      await write(`${page}-${section.toLowerCase()}`, competing);
      await write(`${page}-unchanged-${section.toLowerCase()}`, code);
      if (page === 'redis-streams') await write(`redis-cluster-${section.toLowerCase()}`, withCluster(competing));
      if (page === 'redis-streams') await write(`redis-ordered-${section.toLowerCase()}`, withConcurrency(code));
    }
  }
  return files;
}

/** An active consumer needs a higher `concurrency` for the same throughput. */
function withConcurrency(code) {
  return code.replace(ACTIVE, `${ACTIVE} concurrency: 64,`);
}

/** Applies the one change that the page's section on Redis Cluster asks for. */
function withCluster(code) {
  return `import { Cluster } from 'ioredis';\n${code.replace(/redis: (.*),/, 'redis: () => new Cluster([$1]),')}`;
}
