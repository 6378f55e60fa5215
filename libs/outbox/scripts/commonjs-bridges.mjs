import { posix } from 'node:path';

/**
 * Packages that require() can load in every supported version, and that are slow to import. To find the names that a CommonJS package
 * exports, Node parses every file that it re-exports, even if the package is already loaded.
 */
const PACKAGES = ['typeorm', 'uuid'];

/** Packages that many applications never use. Both formats load them when one of their functions is first called. */
const DEFERRED = ['class-validator'];

/**
 * Optional CommonJS packages that the sources load with import(). A bundler must include them if they are installed, and succeed if
 * they are not. Older versions of webpack do so only for a require() in a try block.
 */
const OPTIONAL = ['cron', 'kafkajs', 'pg-logical-replication'];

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
  for (const specifier of OPTIONAL) {
    redirectDynamicImports(files, specifier);
    const body = `try { return require("${specifier}"); } catch (error) { throw error; }`;
    files.set(
      bridgeOf(specifier),
      `// The try block tells bundlers that the package is optional.\nexports.load = () => { ${body} };\n`,
    );
  }
}

/** In the CommonJS copy, each import() is already a require() in a promise. */
function redirectDynamicImports(files, specifier) {
  const call = `import("${specifier}")`;
  const load = `load_${specifier.replaceAll('-', '_')}`;
  for (const [path, code] of files) {
    const bridge = bridgeFrom(path, specifier);
    if (path.endsWith('.cjs')) {
      files.set(path, code.replaceAll(`require("${specifier}")`, `require("${bridge}").load()`));
    } else if (path.endsWith('.js') && code.includes(call)) {
      const redirected = code.replaceAll(call, `Promise.resolve().then(${load})`);
      files.set(path, `import { load as ${load} } from "${bridge}";\n${redirected}`);
    }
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
