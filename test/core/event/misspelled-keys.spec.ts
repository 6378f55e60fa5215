import { Expose } from 'class-transformer';
import { createEvent, eventSchema, OutboxEvent } from 'nestjs-transactional-outbox';
import { RecordingOutbox } from 'nestjs-transactional-outbox/testing';
import * as v from 'valibot';
import { expect, it } from 'vitest';
import { z } from 'zod';
import { z as z3 } from 'zod/v3';
import { TYPE, useSchemaListener } from './schema-listener.js';

const listen = useSchemaListener();
const user = z.object({
  id: z.string(),
  email: z.string(),
  homes: z.array(z.object({ street: z.string() })).optional(),
});
const byPhone = z.object({ kind: z.literal('sms'), phone: z.string() });

it.each<[string, Parameters<typeof eventSchema>[0], string[], string | undefined]>([
  ['an object', user, ['emial', 'email', 'note', 'homes.street', 'homes.stret'], 'emial", "homes.stret'],
  ['a transform', user.transform(({ email }) => ({ to: email })), ['to'], 'to'],
  ['a transform with both names marked', user.transform(({ email }) => ({ to: email })), ['email', 'to'], undefined],
  [
    'a union',
    z.discriminatedUnion('kind', [user.extend({ kind: z.literal('mail') }), byPhone]),
    ['phone', 'fone'],
    'fone',
  ],
  ['a union of zod 3', z3.object({ a: z3.string() }).or(z3.object({ b: z3.string() })), ['b', 'c'], 'c'],
  ['a union of valibot', v.union([v.object({ a: v.string() }), v.object({ b: v.string() })]), ['b', 'c'], 'c'],
  ['a loose object', user.loose(), ['token'], undefined],
])(
  'startup fails only for the sensitive keys that the payloads of %s never have',
  async (_title, schema, sensitive, named) => {
    @OutboxEvent(TYPE, { aggregate: 'user', aggregateId: 'id', sensitive })
    class Joined extends eventSchema(schema) {
      @Expose() note?: string;
    }
    if (named === undefined) await listen(Joined);
    else await expect(listen(Joined)).rejects.toThrow(`Joined marks "${named}" as sensitive`);
  },
);

it('a class that converts older versions may mark their keys', async () => {
  const upcast = { 1: ({ id, mail }: Record<string, string>) => ({ id, email: mail }) };
  @OutboxEvent(TYPE, { aggregate: 'user', aggregateId: 'id', version: 2, upcast, sensitive: ['email', 'mail'] })
  class Joined extends eventSchema(user) {}
  expect(await (await listen(Joined)).emit({ id: '7', email: 'a' })).toEqual({ id: '7', email: 'a' });
});

it('an emit is refused for an unknown sensitive key of a class that startup has not seen', async () => {
  @OutboxEvent(TYPE, { aggregate: 'user', aggregateId: 'id', sensitive: ['emial'] })
  class Joined extends eventSchema(user) {}
  await expect(new RecordingOutbox().emit(createEvent(Joined, { id: '7', email: 'a' }))).rejects.toThrow('"emial"');
});

it('an emit says that the event lacks the key of its aggregate id', async () => {
  @OutboxEvent(TYPE, { aggregate: 'user', aggregateId: 'userId' })
  class Joined extends eventSchema(user) {}
  const { emit } = await listen(Joined);
  await expect(emit({ id: '7', email: 'a' })).rejects.toThrow('no key "userId", only id, email');
});
