// `.ci/run` preloads this file in every Node process. Most of them end before optimized code repays its compilation, which
// competes with the other tests for a core. NODE_OPTIONS does not accept this flag, and later versions of Node lack it.
if (process.versions.node.startsWith('20.')) require('node:v8').setFlagsFromString('--interrupt-budget=1500000');
