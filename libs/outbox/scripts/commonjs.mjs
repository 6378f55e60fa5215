import { copyFileSync, readFileSync, writeFileSync } from 'node:fs';
import { isAbsolute, join, posix } from 'node:path';
import { build } from 'rolldown';

const subpaths = Object.values(JSON.parse(readFileSync(new URL('../subpaths.json', import.meta.url), 'utf8')));

/** Re-exported, not copied: two declarations of a class with private members are incompatible types. */
const DECLARATIONS = `// @ts-ignore "module": "node16" does not allow this import.\nexport * from './index.js';\n`;

/** Writes a `.cjs` file next to each module that an entry reaches. See docs/decisions/0010-module-formats.md. */
export async function buildCommonJs(dist) {
  const folders = [dist, ...subpaths.map(({ folder }) => join(dist, folder))];
  await build({
    input: folders.map((folder) => join(folder, 'index.js')),
    platform: 'node',
    external: (id) => !id.startsWith('.') && !isAbsolute(id),
    treeshake: false,
    tsconfig: false,
    plugins: [{ name: 'esm-only-clients', renderChunk: redirectEsmOnlyClients }],
    output: {
      dir: dist,
      format: 'cjs',
      strict: true,
      esModule: true,
      comments: false,
      preserveModules: true,
      preserveModulesRoot: dist,
      entryFileNames: '[name].cjs',
      // Jest rejects import() unless Node runs with --experimental-vm-modules.
      dynamicImportInCjs: false,
    },
  });
  for (const folder of folders) writeFileSync(join(folder, 'index.d.cts'), DECLARATIONS);
  copyFileSync(new URL('require-esm.cjs', import.meta.url), join(dist, 'require-esm.cjs'));
}

function redirectEsmOnlyClients(code, { fileName }) {
  const loader = posix.relative(posix.dirname(fileName), 'require-esm.cjs');
  return subpaths
    .flatMap(({ clients, isEsmOnly }) => (isEsmOnly ? clients : []))
    .reduce((text, name) => text.replaceAll(`require("${name}")`, `require("./${loader}")("${name}")`), code);
}
