import pg from 'pg';
import { expect, it } from 'vitest';
import { wrapMethod } from '../../../libs/outbox/src/core/support/wrap-method.js';
import { type PgQuery, withMethods } from '../../../libs/outbox/src/core/transaction/connection/pg-client.js';

it('a wrapper has the name and length of the method, also below a second wrapper', () => {
  const target = { release: () => undefined, wrapper: (_one: unknown) => undefined };
  for (const name of ['release', 'release', 'wrapper', 'wrapper'])
    wrapMethod(target, name, (original, self, args) => original.apply(self, args));
  expect(Object.values(target).map(({ name, length }) => [name, length])).toEqual([
    ['release', 0],
    ['wrapper', 1],
  ]);
});

it('a spread of a query has the methods that were added to its class or patched after the first query', () => {
  class Query extends pg.Query {}
  const spread = () => ({ ...withMethods(new Query('select 1') as unknown as PgQuery, {}) });
  Object.assign(Query.prototype, { submit: () => 'first' });
  expect(spread()).toHaveProperty('submit');

  const submit = () => 'patched';
  Object.assign(Query.prototype, { submit, originalSubmit: Query.prototype.submit });
  expect(spread()).toMatchObject({ submit, originalSubmit: expect.any(Function) });

  Object.defineProperty(Query.prototype, 'submit', { writable: false });
  expect(spread).not.toThrow();
});
