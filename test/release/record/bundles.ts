// Each bundle is one compressed module that has the release's library, but not its dependencies.
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { gzipSync } from 'node:zlib';
import { type InputOptions, rolldown } from 'rolldown';

const PACKAGE = 'nestjs-transactional-outbox';
const ENTRY = '\0library';
/** What the applications in rolling-upgrade/ import. */
const SUBPATHS = ['', '/in-process', '/webhooks', '/http', '/rabbitmq'];

/** The release's test/processes/dispatcher.ts. */
export function bundleDispatcher(): Promise<Buffer> {
  return bundle({ input: './test/processes/dispatcher.ts', transform: { decorator: { legacy: true } } });
}

/** The exports of all `SUBPATHS`. */
export function bundleLibrary(): Promise<Buffer> {
  const source = SUBPATHS.map((subpath) => `export * from '${PACKAGE}${subpath}';`).join('\n');
  return bundle({ input: ENTRY }, source);
}

async function bundle(options: InputOptions, entrySource?: string): Promise<Buffer> {
  const { exports } = JSON.parse(readFileSync('libs/outbox/package.json', 'utf8'));
  const resolveId = (id: string): string | undefined => {
    if (id.startsWith(PACKAGE)) return resolve('libs/outbox', exports[id.replace(PACKAGE, '.')].default);
    return id === ENTRY ? id : undefined;
  };
  const build = await rolldown({
    ...options,
    platform: 'node',
    external: (id) => !/^[./\0]|^@oxc-project/.test(id) && !id.startsWith(PACKAGE),
    plugins: [{ name: 'built library', resolveId, load: (id) => (id === ENTRY ? entrySource : undefined) }],
  });
  const { output } = await build.generate({ codeSplitting: false, comments: false });
  return gzipSync(output[0].code, { level: 9 });
}
