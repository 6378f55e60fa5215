import { findServer, installServer, SERVER_NAMES } from './installation.js';

// Installs the servers that the arguments name. A failure is only reported here: the tests of that server are skipped, or
// fail in CI.
const wanted = process.argv.slice(2);
for (const name of SERVER_NAMES.filter((one) => wanted.includes(one) && findServer(one) === undefined)) {
  process.stderr.write(`Installing the test server ${name}...\n`);
  await installServer(name).catch((error: unknown) => process.stderr.write(`${String(error)}\n`));
}
