// Wrote dispatcher.mjs.gz: the release's test/processes/dispatcher.ts with the release's library, without dependencies.
// It runs in a built checkout of the release, and also wrote ../1187aa8/dispatcher.mjs.gz.
import { writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { gzipSync } from 'node:zlib';
import { rolldown } from 'rolldown';

const NAME = 'nestjs-transactional-outbox';
const bundle = await rolldown({
  input: './test/processes/dispatcher.ts',
  platform: 'node',
  external: (id) => !/^[./\0]|^@oxc-project/.test(id) && !id.startsWith(NAME),
  transform: { decorator: { legacy: true } },
  resolve: {
    alias: {
      [`${NAME}/http`]: new URL(import.meta.resolve(`${NAME}/http`)).pathname,
      [NAME]: resolve('libs/outbox/dist/index.js'),
    },
  },
});
const { output } = await bundle.generate({ codeSplitting: false, comments: false });
writeFileSync('dispatcher.mjs.gz', gzipSync(output[0].code));
