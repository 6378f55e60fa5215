const { runInThisContext } = require('node:vm');

/** Copied into dist. Loads a client library that has no CommonJS build, which Jest's require() can only mock. */
module.exports = function requireEsm(name) {
  const path = require.resolve(name);
  try {
    return require(name);
  } catch {
    // Jest replaces `process` and `node:module` in its context. If the package itself is broken, this throws again.
    return runInThisContext('process').getBuiltinModule('node:module').createRequire(__filename)(path);
  }
};
