import { copyFileSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import semver from 'semver';
import { versionOf } from '../versions.js';
import { UsageError } from './checkout.js';

/** The only file of a release's folder that is written by hand. */
export const WRITER = 'write-database.mjs';

/** A release has one of these scripts only if it differs from that of the release before. */
const SCRIPTS = ['outbox.sql', 'inbox.sql', 'webhooks.sql'];

/** That of the formatter. */
const LINE_WIDTH = 120;

/** The folders of the recorded releases, and their list in releases.json. */
export class FixtureFolders {
  private readonly list: string;

  constructor(private readonly root: string) {
    this.list = join(root, 'releases.json');
  }

  /** @throws UsageError if adding the version would overwrite a file, or break the order of the list. */
  assertCanAdd(version: string): void {
    const releases = this.releases();
    const recorded = releases.find((release) => versionOf(release) === version);
    if (recorded !== undefined) {
      throw new UsageError(
        `Version ${version} is already recorded in test/release/${recorded}. Fixtures are never written again.`,
      );
    }
    const later = releases.map(versionOf).findLast((other) => semver.gt(other, version));
    if (later !== undefined) {
      throw new UsageError(`Version ${version} is older than ${later}. Releases are recorded in order.`);
    }
    const folder = join(this.root, version);
    const others = existsSync(folder) ? readdirSync(folder).filter((name) => name !== WRITER) : [];
    if (others.length > 0) {
      throw new UsageError(`test/release/${version} may contain only ${WRITER}, but has ${others.join(', ')}.`);
    }
  }

  /** The relative paths of the scripts that fill the database of a new version, in the order in which they run. */
  writersUpTo(version: string): string[] {
    return [...this.releases(), version]
      .map((release) => `${release}/${WRITER}`)
      .filter((path) => existsSync(join(this.root, path)));
  }

  /** Copies the files of `source` to the version's folder, and appends it to the list. A failure removes the copies. */
  add(version: string, source: string): void {
    this.assertCanAdd(version);
    const folder = join(this.root, version);
    const earlier = this.releases();
    const names = readdirSync(source).filter((name) => !this.repeatsScript(source, name));
    const isNewFolder = mkdirSync(folder, { recursive: true }) !== undefined;
    try {
      for (const name of names) copyFileSync(join(source, name), join(folder, name));
      writeFileSync(this.list, `${formatted([...earlier, version])}\n`);
    } catch (error) {
      const created = isNewFolder ? [folder] : names.map((name) => join(folder, name));
      for (const path of created) rmSync(path, { recursive: true, force: true });
      throw error;
    }
  }

  private repeatsScript(source: string, name: string): boolean {
    if (!SCRIPTS.includes(name)) return false;
    const recorded = this.releases().map((release) => join(this.root, release, name));
    const last = recorded.findLast((path) => existsSync(path));
    return last !== undefined && readFileSync(last).equals(readFileSync(join(source, name)));
  }

  private releases(): string[] {
    return JSON.parse(readFileSync(this.list, 'utf8'));
  }
}

function formatted(releases: readonly string[]): string {
  const line = JSON.stringify(releases).replaceAll(',', ', ');
  return line.length <= LINE_WIDTH ? line : JSON.stringify(releases, null, 2);
}
