// Bundles the compiled modules in both formats. See docs/contributing/decisions/0010-module-formats.md.
import { readFileSync } from 'node:fs';
import { isAbsolute, join, posix } from 'node:path';
import { build } from 'rolldown';
import { addCommonJsBridges } from './commonjs-bridges.mjs';
import { embedPage, useEmbeddedPage } from './dashboard-page.mjs';
import { readDeclarations } from './declarations.mjs';

const subpaths = Object.values(JSON.parse(readFileSync(new URL('../subpaths.json', import.meta.url), 'utf8')));
const ENTRIES = ['index', ...subpaths.map(({ folder }) => `${folder}/index`)];

/** Re-exported, not copied: two declarations of a class with private members are incompatible types. */
const DECLARATIONS = `// @ts-ignore "module": "node16" does not allow this import.\nexport * from './index.js';\n`;

/**
 * All entries of a format are bundled together, so each module is in one file and each class exists once.
 *
 * @returns the content of each file by its path in `dist`.
 */
export async function bundle(compiled, dist) {
  const esm = await bundleEntries(compiled, [...ENTRIES, 'cli/main'], {
    dir: dist,
    format: 'esm',
    entryFileNames: '[name].js',
    chunkFileNames: 'chunks/[name].js',
  });
  const commonJs = await bundleEntries(compiled, ENTRIES, {
    dir: dist,
    format: 'cjs',
    strict: true,
    esModule: true,
    entryFileNames: '[name].cjs',
    chunkFileNames: 'chunks/[name].cjs',
    // Jest rejects import() unless Node runs with --experimental-vm-modules.
    dynamicImportInCjs: false,
    plugins: [{ name: 'esm-only-clients', renderChunk: redirectEsmOnlyClients }],
  });
  const files = new Map([
    ...[...esm, ...commonJs].map((file) => [file.fileName, file.code ?? file.source]),
    ...readDeclarations(compiled, ENTRIES),
    ...ENTRIES.map((entry) => [`${entry}.d.cts`, DECLARATIONS]),
    await embedPage(compiled),
    ['require-esm.cjs', readFileSync(new URL('require-esm.cjs', import.meta.url), 'utf8')],
  ]);
  addCommonJsBridges(files);
  return files;
}

async function bundleEntries(compiled, entries, outputOptions) {
  const { output } = await build({
    input: Object.fromEntries(entries.map((entry) => [entry, join(compiled, `${entry}.js`)])),
    platform: 'node',
    external: (id) => !id.startsWith('.') && !isAbsolute(id),
    plugins: [useEmbeddedPage],
    treeshake: false,
    tsconfig: false,
    write: false,
    output: {
      ...outputOptions,
      comments: false,
      // Logs, errors and migrations use the names of classes.
      keepNames: true,
      // Everything that the root entry reaches is one file.
      codeSplitting: { groups: [{ name: 'core', test: (path) => path === join(compiled, 'index.js') }] },
    },
  });
  return output;
}

function redirectEsmOnlyClients(code, { fileName }) {
  const loader = posix.relative(posix.dirname(fileName), 'require-esm.cjs');
  return subpaths
    .flatMap(({ clients, isEsmOnly }) => (isEsmOnly ? clients : []))
    .reduce((text, name) => text.replaceAll(`require("${name}")`, `require("./${loader}")("${name}")`), code);
}
