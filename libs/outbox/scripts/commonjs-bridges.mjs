import { posix } from 'node:path';

/**
 * Packages that require() can load in every supported version, and that are slow to import. To find the names that a CommonJS package
 * exports, Node parses every file that it re-exports, even if the package is already loaded.
 */
const PACKAGES = ['typeorm', 'uuid'];

/** Packages that many applications never use. Both formats load them when one of their functions is first called. */
const DEFERRED = ['class-validator'];

/**
 * Makes ES modules import those packages through a CommonJS file that exports only the names in use.
 *
 * @param files the content of each file by its path; changed in place.
 */
export function addCommonJsBridges(files) {
  for (const specifier of PACKAGES) {
    const exports = redirectImports(files, specifier).map((name) => `exports.${name} = loaded.${name};\n`);
    files.set(bridgeOf(specifier), `const loaded = require("${specifier}");\n${exports.join('')}`);
  }
  for (const specifier of DEFERRED) {
    const call = `require("${specifier}")`;
    for (const [path, code] of files) {
      if (path.endsWith('.cjs')) files.set(path, code.replaceAll(call, `require("${bridgeFrom(path, specifier)}")`));
    }
    const exports = redirectImports(files, specifier).map(
      (name) => `exports.${name} = (...args) => (loaded ??= ${call}).${name}(...args);\n`,
    );
    files.set(bridgeOf(specifier), `let loaded;\n${exports.join('')}`);
  }
}

/** @returns the names that the ES modules import from the package. */
function redirectImports(files, specifier) {
  const statement = new RegExp(`^import \\{ (.+) \\} from "${specifier}";$`, 'gm');
  const names = new Set();
  for (const [path, code] of files) {
    if (!path.endsWith('.js')) continue;
    const redirected = code.replace(statement, (_, bindings) => {
      for (const binding of bindings.split(', ')) names.add(binding.split(' as ')[0]);
      return `import { ${bindings} } from "${bridgeFrom(path, specifier)}";`;
    });
    files.set(path, redirected);
  }
  return [...names];
}

function bridgeOf(specifier) {
  return `bridges/${specifier}.cjs`;
}

function bridgeFrom(path, specifier) {
  return `./${posix.relative(posix.dirname(path), bridgeOf(specifier))}`;
}
