import { describe, expect, it } from 'vitest';
import { matchesPayload } from '../../libs/outbox/src/testing/payload-match.js';

const PAYLOAD = {
  id: 'a',
  count: 0,
  note: null,
  at: '2026-01-02T03:04:05.000Z',
  lines: [
    { sku: 'x', quantity: 1 },
    { sku: 'y', quantity: 2 },
  ],
  to: { city: 'Bern', zip: '3000' },
};

describe('a payload', () => {
  it.each([
    ['an empty pattern', {}],
    ['a subset of its properties', { id: 'a', count: 0 }],
    ['a subset of a nested object', { to: { city: 'Bern' } }],
    ['a subset of each item of a list', { lines: [{ sku: 'x' }, { quantity: 2 }] }],
    ['the text of a date', { at: new Date('2026-01-02T03:04:05Z') }],
    ['null', { note: null }],
    ['the absence of a property', { missing: undefined }],
  ])('matches %s', (_, expected) => {
    expect(matchesPayload(PAYLOAD, expected)).toBe(true);
  });

  it.each([
    ['another value', { id: 'b' }],
    ['a value of another type', { count: '0' }],
    ['null for a property that has a value', { id: null }],
    ['undefined for a property that is present', { id: undefined }],
    ['a property that is missing', { missing: 1 }],
    ['a property that every object inherits', { toString: {} }],
    ['a list that is shorter', { lines: [{ sku: 'x' }] }],
    ['a list in another order', { lines: [{ sku: 'y' }, { sku: 'x' }] }],
    ['an object for a list', { lines: { 0: { sku: 'x' } } }],
    ['a list for an object', { to: [] }],
    ['another date', { at: new Date(0) }],
  ])('does not match %s', (_, expected) => {
    expect(matchesPayload(PAYLOAD, expected)).toBe(false);
  });
});
