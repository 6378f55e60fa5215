import { findServer, installServer, SERVER_NAMES } from './installation.js';

// Runs before the tests. A failure is only reported here: the tests of that server are skipped, or fail in CI.
for (const name of SERVER_NAMES.filter((one) => findServer(one) === undefined)) {
  process.stderr.write(`Installing the test server ${name}...\n`);
  await installServer(name).catch((error: unknown) => process.stderr.write(`${String(error)}\n`));
}
