// `npm run update-pins`. See "Pinned versions" in docs/contributing/releasing.md.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import semver from 'semver';
import root from '../../../package.json' with { type: 'json' };
import { npm } from '../../support/packed-library.js';
import { ROOT } from '../../support/runner/needs.js';
import { isPeer, newestVersion, type PublishedVersion } from './newest-version.js';

/** The sample repeats the root's versions, so that the workspace has one copy of Nest. */
const MANIFESTS = ['package.json', 'apps/orders/package.json'].map((path) => join(ROOT, path));

const { values } = parseArgs({ options: { peers: { type: 'boolean' } } });
const node = values.peers ? process.versions.node : String(semver.minVersion(root.engines.node));

for (const [name, specifier] of Object.entries(root.devDependencies)) {
  if (values.peers && !isPeer(name)) continue;
  const [, packageName = name, pinned = specifier] = /^npm:(.+)@(.+)$/.exec(specifier) ?? [];
  const newest = newestVersion(
    { name, pinned, node, allowsUnsupported: values.peers },
    await versionsSince(packageName, pinned),
  );
  if (newest === pinned) continue;
  process.stdout.write(`${name}: ${pinned} to ${newest}\n`);
  replaceInManifests(`"${name}": "${specifier}"`, `"${name}": "${specifier.replace(pinned, newest)}"`);
  if (values.peers) await override(name, newest);
}
// @nestjs/schedule pins its cron, and follows a new version only later.
if (values.peers) await override('cron', (await npm('view', 'cron', 'version')).trim());
// `update` also takes the newest indirect dependencies, as a new application does.
await npm('--prefix', ROOT, 'update', '--package-lock-only', '--ignore-scripts', '--omit-lockfile-registry-resolved');
process.stdout.write('The lock file is updated. Run `npm ci` to install these versions.\n');

async function versionsSince(name: string, version: string): Promise<PublishedVersion[]> {
  // npm prints objects only if it finds several fields, and a list only if it finds several versions.
  return [JSON.parse(await npm('view', `${name}@>=${version}`, 'name', 'version', 'engines', '--json'))].flat();
}

/** Gives every package this version, even one whose range does not admit it yet. */
async function override(name: string, version: string): Promise<void> {
  await npm('--prefix', ROOT, 'pkg', 'set', `overrides[${name}]=${version}`);
}

function replaceInManifests(before: string, after: string): void {
  for (const file of MANIFESTS) writeFileSync(file, readFileSync(file, 'utf8').replaceAll(before, after));
}
