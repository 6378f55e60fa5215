import { Expose } from 'class-transformer';
import { eventSchema, OutboxEvent } from 'nestjs-transactional-outbox';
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
  ['an object', user, ['emial', 'email', 'note', 'homes.street', 'homes.stret'], 'emial, homes.stret'],
  ['a transform', user.transform(({ email }) => ({ to: email })), ['email', 'to'], 'to'],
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
  'startup names only the sensitive keys that the payloads of %s never have',
  async (_title, schema, sensitive, named) => {
    @OutboxEvent(TYPE, { aggregate: 'user', aggregateId: 'id', sensitive })
    class Joined extends eventSchema(schema) {
      @Expose() note?: string;
    }
    const { warnings } = await listen(Joined);
    expect(warnings()).toEqual(named ? [expect.stringContaining(`property="${named}"`)] : []);
  },
);

it('an emit says that the event lacks the key of its aggregate id', async () => {
  @OutboxEvent(TYPE, { aggregate: 'user', aggregateId: 'userId' })
  class Joined extends eventSchema(user) {}
  const { emit } = await listen(Joined);
  await expect(emit({ id: '7', email: 'a' })).rejects.toThrow('no key "userId", only id, email');
});
