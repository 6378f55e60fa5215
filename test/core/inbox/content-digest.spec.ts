import { hash } from 'node:crypto';
import canonicalizeExport from 'canonicalize';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { toProcessedEntry } from '../../../libs/outbox/src/core/inbox/inbox-message.js';
import { SEED } from '../event/specimen.js';

/** The releases use this package. It exports the function itself, but its declaration describes a default export. */
const canonicalize = canonicalizeExport as unknown as (value: unknown) => string;

function expectReleasedDigest(payload: unknown): void {
  const { contentDigest } = toProcessedEntry({ consumer: 'billing', event: { id: 'e1', type: 'paid', payload } });
  expect(contentDigest.toString('hex')).toBe(hash('sha256', canonicalize({ type: 'paid', payload })));
}

describe('the digest of an event equals the one that a release has stored', () => {
  it('for any JSON', () => {
    fc.assert(fc.property(fc.jsonValue({ stringUnit: 'binary' }), expectReleasedDigest), { seed: SEED, numRuns: 1000 });
  });

  it('whether or not the event is ordered', () => {
    const event = { id: 'e1', type: 'paid', payload: 1, isOrdered: true };
    const { contentDigest } = toProcessedEntry({ consumer: 'billing', event });
    expect(contentDigest.toString('hex')).toBe(hash('sha256', canonicalize({ type: 'paid', payload: 1 })));
  });

  it.each<[string, unknown]>([
    ['no payload', undefined],
    ['names that JavaScript treats specially', JSON.parse('{"10":1,"9":2,"":3,"__proto__":4,"toJSON":5}')],
    ['a proxy that supplies toJSON', new Proxy({}, { get: (_, name) => (name === 'toJSON' ? () => 1 : undefined) })],
    ['many small objects', Array.from({ length: 5000 }, (_, id) => ({ name: '🚀', id }))],
    ['long strings', ['🚀'.repeat(50_000), '\ud83d"\n'.repeat(50_000)]],
    ['the deepest nesting', JSON.parse(`${'['.repeat(1000)}${']'.repeat(1000)}`)],
    ['omitted values', { a: undefined, b: Symbol(), c: [undefined, Symbol(), -0], d: Object.assign([], { 2: 1 }) }],
    [
      'other objects',
      [new Date(0), Buffer.from('a'), new Map(), Object(1), { call: () => 1 }, { toJSON: () => undefined }],
    ],
  ])('for %s', (_case, payload) => expectReleasedDigest(payload));
});
