// Writes library.mjs.gz: the entry points that rolling-upgrade/billing-app.ts imports, as one module without dependencies.
// It runs at the root of a built checkout of the release:
//   node test/release/write-library.mjs test/release/<release>
import { readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { gzipSync } from 'node:zlib';
import { rolldown } from 'rolldown';

const ENTRY = '\0library';
const SUBPATHS = ['.', './in-process', './webhooks'];

const [folder] = process.argv.slice(2);
if (folder === undefined) throw new Error('Pass the folder of the release, such as test/release/4a6c54e3.');

const { exports } = JSON.parse(readFileSync('libs/outbox/package.json', 'utf8'));
const files = SUBPATHS.map((subpath) => resolve('libs/outbox', exports[subpath].default));
const source = files.map((file) => `export * from ${JSON.stringify(file)};`).join('\n');

const bundle = await rolldown({
  input: ENTRY,
  platform: 'node',
  external: (id) => !/^[./\0]/.test(id),
  plugins: [
    {
      name: 'entry',
      resolveId: (id) => (id === ENTRY ? id : undefined),
      load: (id) => (id === ENTRY ? source : undefined),
    },
  ],
});
const { output } = await bundle.generate({ codeSplitting: false, comments: false });
writeFileSync(join(folder, 'library.mjs.gz'), gzipSync(output[0].code, { level: 9 }));
