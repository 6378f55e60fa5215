// Writes the lock files in locks/ again, with the newest packages that each application allows.
import { Application } from './application.mjs';
import { lockedApplications, writeLock } from './locks.mjs';
import { Workshop } from './workshop.mjs';

const workshop = await Workshop.open();
try {
  // Only the library's manifest is read, so it needs no build.
  const { tarball } = await workshop.pack({ isBuilt: true });
  const schematics = {};
  for (const [name, definition] of Object.entries(lockedApplications)) {
    schematics[definition.cli] ??= await workshop.installSchematics(definition.cli);
    const folder = await workshop.generate(schematics[definition.cli], name, definition);
    await writeLock(name, new Application(folder, definition), tarball);
    process.stdout.write(`Updated the lock file of ${name}.\n`);
  }
} finally {
  await workshop.close();
}
