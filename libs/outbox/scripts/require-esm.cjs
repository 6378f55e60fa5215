const { existsSync, readFileSync } = require('node:fs');
const { join } = require('node:path');
const { runInThisContext } = require('node:vm');

/** Copied into dist. Loads a client library that has no CommonJS build, which Jest's require() can only mock. */
module.exports = function requireEsm(name) {
  const path = resolveEntry(name);
  try {
    return require(name);
  } catch {
    // Jest replaces `process` and `node:module` in its context. If the package itself is broken, this throws again.
    return runInThisContext('process').getBuiltinModule('node:module').createRequire(__filename)(path);
  }
};

/** require.resolve() fails for a package that exports only an "import" condition. */
function resolveEntry(name) {
  try {
    return require.resolve(name);
  } catch (error) {
    const root = module.paths.find((folder) => existsSync(join(folder, name, 'package.json')));
    if (root === undefined) throw error;
    let entry = JSON.parse(readFileSync(join(root, name, 'package.json'), 'utf8')).exports;
    while (entry && typeof entry === 'object') entry = entry['.'] ?? entry.node ?? entry.import ?? entry.default;
    if (!entry) throw error;
    return join(root, name, entry);
  }
}
