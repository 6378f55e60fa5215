import { expect, it } from 'vitest';
import { describeUnsupported } from '../../libs/outbox/src/core/support/optional-packages.js';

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
