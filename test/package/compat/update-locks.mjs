// Writes the lock files in locks/ again, with the newest packages that each application allows.
// Arguments select applications by name.
import { cp } from 'node:fs/promises';
import { join } from 'node:path';
import { Application } from './application.mjs';
import { lockedApplications, writeLock } from './locks.mjs';
import { Workshop } from './workshop.mjs';

const workshop = await Workshop.open();
try {
  // Only the library's manifest is read, so it needs no build.
  const { tarball } = await workshop.pack({ isBuilt: true });
  const schematics = {};
  for (const [name, definition] of Object.entries(lockedApplications)) {
    if (process.argv.length > 2 && !process.argv.includes(name)) continue;
    const folder = join(workshop.folder, name);
    if (definition.files === undefined) {
      schematics[definition.cli] ??= await workshop.installSchematics(definition.cli);
      await workshop.generate(schematics[definition.cli], name, definition);
    } else {
      await cp(definition.files, folder, { recursive: true });
    }
    await writeLock(name, new Application(folder, definition), tarball);
    process.stdout.write(`Updated the lock file of ${name}.\n`);
  }
} finally {
  await workshop.close();
}
