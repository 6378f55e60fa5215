import { join, relative } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { build } from 'rolldown';

const APPS = fileURLToPath(new URL('../../apps/', import.meta.url));

/** The demo, and the programs that it starts with `--delivery-only`. */
const PROGRAMS = [
  'demo/dist/main',
  'demo/dist/doomed-dispatcher/main',
  'demo/dist/relay/switches-main',
  'orders-extended/dist/main',
  'shipping/dist/main',
];

/** Bundles the sample applications into `dir`, which gets the layout of apps/. */
export async function bundleApps(dir) {
  // The demo finds the bundled programs.
  const urlOf = (file) => pathToFileURL(file.startsWith(APPS) ? join(dir, relative(APPS, file)) : file);
  const moduleUrls = {
    name: 'module-urls',
    transform: {
      filter: { id: { exclude: /node_modules/ }, code: 'import.meta.url' },
      handler: (code, file) => code.replaceAll('import.meta.url', JSON.stringify(urlOf(file))),
    },
  };
  await build({
    input: Object.fromEntries(PROGRAMS.map((name) => [name, `${APPS}${name}.js`])),
    platform: 'node',
    // TypeORM loads pg by name, and the others are servers that only the demo starts.
    external: ['pg', 'fauxqs', 'local-servers', 'embedded-postgres-server'],
    plugins: [moduleUrls],
    logLevel: 'silent', // Nest imports optional packages that are not installed
    // TypeORM identifies entities and migrations by their class names.
    output: { dir, strictExecutionOrder: true, keepNames: true },
  });
}
