import { describe, expect, it } from 'vitest';
import { compileSnippets } from './compiled-snippets.js';

const IMPORTS = `
import { createEvent, type EventPayload, OutboxEvent } from 'nestjs-transactional-outbox';
class Price {
  cents: number;
  note?: string;
  inEuros(): number { return this.cents / 100; }
}
`;

const SCHEMA_IMPORTS = `${IMPORTS}
import { eventSchema, type OutboxEventOptions } from 'nestjs-transactional-outbox';
import { z } from 'zod';
`;

/** A line of a snippet that ends in "// error <code>" must have that error, and no other line may have one. */
const snippets = {
  'createEvent() takes the fields of the class and returns an instance': `${IMPORTS}
export const euros: number = createEvent(Price, { cents: 5 }).inEuros();
createEvent(Price, { cents: 5, note: 'sale' });
createEvent(Price, { cent: 5 }); // error 2561
createEvent(Price, { cents: 5, notes: 'sale' }); // error 2561
createEvent(Price, {}); // error 2741
createEvent(Price, { cents: '5' }); // error 2322
createEvent(class { constructor(readonly cents: number) {} }, { cents: 5 }); // error 2345`,
  'an upcast that returns EventPayload must give the fields of the class': `${IMPORTS}
interface V1 { readonly euros: number }
@OutboxEvent('price.set', { aggregate: 'item', version: 5, upcast: {
  1: ({ euros }: V1): EventPayload<PriceSet> => ({ cents: euros * 100 }),
  2: ({ euros }: V1): EventPayload<PriceSet> => ({ cent: euros * 100 }), // error 2561
  3: ({ euros }: V1): EventPayload<PriceSet> => ({ cents: euros * 100, notes: 'sale' }), // error 2561
  4: ({ euro }: V1): EventPayload<PriceSet> => ({ cents: euro * 100 }), // error 2339
} })
export class PriceSet extends Price {}`,
  'a payload has dates as strings and no methods, at every depth': `${IMPORTS}
class Sale { at: Date; until: Date | null; prices: Price[]; }
export const right: EventPayload<Sale> = { at: '2026-01-01T00:00:00Z', until: null, prices: [{ cents: 5 }] };
export const date: EventPayload<Sale> = { ...right, at: new Date() }; // error 2322
export const nested: EventPayload<Sale> = { ...right, prices: [{ cent: 5 }] }; // error 2561`,
  'an upcast without types still compiles': `${IMPORTS}
@OutboxEvent('price.set', { aggregate: 'item', version: 2, upcast: { 1: ({ euros }) => ({ cents: euros * 100 }) } })
export class PriceSet extends Price {}`,
  'the payload of a class with a schema is the input of the schema, with the fields of the class': `${SCHEMA_IMPORTS}
const schema = z.object({ tags: z.string().transform((text) => text.split(',')), at: z.date(), rank: z.number().default(0) });
@OutboxEvent('item.tagged', { aggregate: 'item', aggregateId: 'sku', version: 4, upcast: {
  1: (): EventPayload<typeof Tagged> => ({ sku: 'a', at: '', tags: 'a,b' }),
  2: (): EventPayload<typeof Tagged> => ({ sku: 'a', at: '', tags: ['a'] }), // error 2322
  3: (): EventPayload<Tagged> => ({ sku: 'a', at: '', tags: ['a'], rank: 1 }),
} })
export class Tagged extends eventSchema(schema) { sku: string; }
export const withoutSchema: EventPayload<typeof Price> = { cents: 5 };`,
  'a class can extend a union': `${SCHEMA_IMPORTS}
const schema = z.discriminatedUnion('by', [
  z.object({ by: z.literal('mail'), email: z.string() }),
  z.object({ by: z.literal('sms'), phone: z.string() }),
]);
@OutboxEvent('user.invited', { aggregate: 'user', aggregateId: 'by', sensitive: ['email', 'phone'] })
export class Invited extends eventSchema(schema) {}
export const event: { by: 'mail' | 'sms'; email?: string } = createEvent(Invited, { by: 'sms', phone: '1' });
export const payload: EventPayload<typeof Invited> = { by: 'sms', phone: '1' };
export const mixed: EventPayload<typeof Invited> = { by: 'sms', email: 'a' }; // error 2353
const Base = eventSchema(schema);
export const unions = (one: InstanceType<typeof Base>): z.output<typeof schema>[] => [one, new Base()];`,
  'event options take any key, and generic helpers compile': `${SCHEMA_IMPORTS}
const options: OutboxEventOptions = { aggregate: 'item', aggregateId: String('sku'), sensitive: ['any.key'] };
const shared = OutboxEvent('price.set', options);
@shared export class One extends Price {}
@OutboxEvent('price.set', { aggregate: Two.aggregate, aggregateId: 'id' })
export class Two<T> { static aggregate = 'item'; constructor(protected readonly id: T) {} }
export const Wrapped = (...parts: Parameters<typeof OutboxEvent>) => OutboxEvent(...parts);
export function define<T>(schema: z.ZodType<{ data: T }>) { return class extends eventSchema(schema) {}; }`,
  'eventSchema() keeps its types as a callback and inside generic code': `${SCHEMA_IMPORTS}
export const ids: string[] = [z.object({ id: z.string() })].map(eventSchema).map((Base) => new Base().id);
export function classOf<T extends object>(schema: z.ZodType<T>): new () => T { return eventSchema(schema); }
export function wrap<T>(data: z.ZodType<T>) { return class extends eventSchema(z.object({ id: z.string(), data })) {}; }
export class Anything extends eventSchema(z.any()) {}
export const field: string = new Anything().whatever;`,
  'a list of option names must be complete at every depth': `
import type { OptionNames } from '../../../../../libs/outbox/src/core/support/options.js';
interface Options { size?: number; retry?: { limit: number; waitMs?: number } }
export const complete: OptionNames<Options> = { size: true, retry: { limit: true, waitMs: true } };
export const top: OptionNames<Options> = { retry: { limit: true, waitMs: true } }; // error 2741
export const nested: OptionNames<Options> = { size: true, retry: { limit: true } }; // error 2322
export const undecided: OptionNames<Options> = { size: true, retry: true }; // error 2322`,
};

describe('the types of events and options', () => {
  it.each(Object.entries(compileSnippets(snippets)))('%s', (_title, { found, announced, texts }) => {
    expect(found, texts.join('\n')).toEqual(announced);
  });
});
