// `.ci/run` preloads this file for the tests that start many short processes, which end before optimized code repays its
// compilation. NODE_OPTIONS does not accept this flag, and later versions of Node lack it.
if (process.versions.node.startsWith('20.')) require('node:v8').setFlagsFromString('--interrupt-budget=1500000');
