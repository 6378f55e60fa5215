import { posix } from 'node:path';

/**
 * Packages that require() can load in every supported version, and that are slow to import. To find the names that a CommonJS package
 * exports, Node parses every file that it re-exports, even if the package is already loaded.
 */
const PACKAGES = ['typeorm', 'class-validator', 'uuid'];

/**
 * Makes ES modules import those packages through a CommonJS file that exports only the names in use. Lines stay in place, so the source
 * maps remain valid.
 *
 * @param files the content of each file by its path; changed in place.
 */
export function addCommonJsBridges(files) {
  for (const specifier of PACKAGES) {
    const bridge = `bridges/${specifier}.cjs`;
    const statement = new RegExp(`^import \\{ (.+) \\} from "${specifier}";$`, 'gm');
    const names = new Set();
    for (const [path, code] of files) {
      if (!path.endsWith('.js')) continue;
      const redirected = code.replace(statement, (_, bindings) => {
        for (const binding of bindings.split(', ')) names.add(binding.split(' as ')[0]);
        return `import { ${bindings} } from "./${posix.relative(posix.dirname(path), bridge)}";`;
      });
      files.set(path, redirected);
    }
    const exports = [...names].map((name) => `exports.${name} = loaded.${name};\n`);
    files.set(bridge, `const loaded = require("${specifier}");\n${exports.join('')}`);
  }
}
