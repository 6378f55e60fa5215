import { posix } from 'node:path';

/**
 * Packages that require() can load in every supported version, and that are slow to import. To find the names that a CommonJS package
 * exports, Node parses every file that it re-exports, even if the package is already loaded.
 */
const PACKAGES = ['typeorm', 'uuid'];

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
  addCronBridge(files);
}

/**
 * Older versions of webpack fail for an import() of a missing package even in a try block, and so does every bundler for the require()
 * in a promise that the CommonJS copy has. Both get a require() in a try block. Other loaders keep import(), so that mocks apply.
 */
function addCronBridge(files) {
  // esbuild tolerates a missing package only if `await` directly precedes the import.
  const call = 'await import("cron")';
  for (const [path, code] of files) {
    const bridge = bridgeFrom(path, 'cron');
    if (path.endsWith('.cjs')) {
      files.set(path, code.replaceAll('require("cron")', `require("${bridge}").load()`));
    } else if (path.endsWith('.js') && code.includes(call)) {
      // webpack evaluates this condition when it builds, and skips the other branch.
      const choice = `(typeof __webpack_require__ === "function" ? requireCron() : ${call})`;
      files.set(path, `import { load as requireCron } from "${bridge}";\n${code.replaceAll(call, choice)}`);
    }
  }
  const body = 'try { return require("cron"); } catch (error) { throw error; }';
  files.set(
    bridgeOf('cron'),
    `// The try block tells bundlers that the package is optional.\nexports.load = () => { ${body} };\n`,
  );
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
