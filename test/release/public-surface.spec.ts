import { beforeAll, describe, expect, it } from 'vitest';
import { readPublicSurface } from './public-surface.js';
import { releasedFile } from './released-files.js';
import { LAST_RELEASE } from './versions.js';

/** What has been removed since the last release. The changelog has the step for each. */
const REMOVED: readonly RegExp[] = [];

describe('the public surface', () => {
  const entriesOf = (line: string) => {
    const [owner, names = ''] = line.split(': ');
    return names.split(' ').map((name) => `${owner}: ${name}`);
  };
  let current: ReadonlySet<string>;
  beforeAll(async () => {
    current = new Set((await readPublicSurface()).flatMap(entriesOf));
  }, 90_000);

  it("has every CLI flag of the last release, and every name, member and option of that release's manual", () => {
    const released = releasedFile(LAST_RELEASE, 'surface.txt').trim().split('\n').flatMap(entriesOf);
    const missing = released.filter((entry) => !current.has(entry));
    expect(missing.filter((entry) => !REMOVED.some((removed) => removed.test(entry)))).toEqual([]);
    expect(REMOVED.filter((removed) => !missing.some((entry) => removed.test(entry)))).toEqual([]);
  });
});
