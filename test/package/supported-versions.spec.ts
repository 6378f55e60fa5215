import semver from 'semver';
import { expect, it } from 'vitest';
import library from '../../libs/outbox/package.json' with { type: 'json' };
import {
  describeUnsupported,
  importedVersion,
  SUPPORTED_VERSIONS,
} from '../../libs/outbox/src/core/support/optional-packages.js';

it.each([
  ['10.1.9', false],
  ['10.2.0', true],
  ['10.10.0', true],
  ['9.2.2', false],
  ['11.1.0-beta.1', false],
  ['12.9.0', true],
  ['13.0.0', false],
])('Terminus %s is supported: %s', (version, isSupported) => {
  expect(describeUnsupported('@nestjs/terminus', version) === undefined).toBe(isSupported);
});

it('cron 5 is supported', () => {
  expect(describeUnsupported('cron', '5.0.1')).toBeUndefined();
});

// After `npm run update-pins -- --peers`, these report each new major version.
it.each(Object.keys(SUPPORTED_VERSIONS) as (keyof typeof SUPPORTED_VERSIONS)[])(
  'the installed %s is supported',
  (name) => {
    expect(describeUnsupported(name, importedVersion(name) ?? '0')).toBeUndefined();
  },
);

it.each(Object.entries(library.peerDependencies))('the installed %s is within %s', (name, range) => {
  expect(importedVersion(name)).toSatisfy((version: string) => semver.satisfies(version, range));
});
