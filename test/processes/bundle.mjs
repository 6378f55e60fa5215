import { readdir, rm } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { build } from 'rolldown';
import { bundleApps } from './bundle-apps.mjs';
import { extractDocumentedSetups } from './extract-setups.mjs';

// Puts the programs that tests start again and again into few files. Node would look for more than a thousand modules,
// one by one, which takes half of the time until they are ready.

const compiled = fileURLToPath(new URL('dist/', import.meta.url));
const dir = fileURLToPath(new URL('bundled/', import.meta.url));
const programs = (await readdir(compiled)).filter((name) => /^(broker|crash|dispatcher).*\.js$/.test(name));

await rm(dir, { recursive: true, force: true });
await build({
  input: [...programs.map((name) => compiled + name), ...(await extractDocumentedSetups())],
  platform: 'node',
  // The one that TypeORM takes is the one that a program changes which is to die.
  external: ['pg'],
  logLevel: 'silent', // of the packages that Nest does without
  // Otherwise a shared chunk can run before reflect-metadata.
  output: { dir, strictExecutionOrder: true },
});
await bundleApps(`${dir}apps`);
