import { randomUUID } from 'node:crypto';
import { Post } from '@nestjs/common';
import { createEvent, eventSchema, Inbox, InboxEvent, OutboxEvent } from 'nestjs-transactional-outbox';
import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { handler, usePrograms } from '../discovery/handler-app.js';

describe('a large payload with a schema', () => {
  const start = usePrograms();
  const schema = z
    .strictObject({
      id: z.string(),
      skus: z.array(z.string()).min(6000),
      lines: z.array(z.object({ sku: z.string(), at: z.date() })),
    })
    .superRefine(({ skus, lines }, context) => {
      const known = new Set(skus);
      for (const [index, { sku }] of lines.entries()) {
        if (!known.has(sku)) context.addIssue({ code: 'custom', message: 'unknown', path: ['lines', index] });
      }
    });

  @OutboxEvent('stock.counted', { aggregate: 'stock', aggregateId: 'id' })
  class Counted extends eventSchema(schema) {}

  const controllers = [handler('Stock', [Post('events'), Inbox('stock')], { parameters: [InboxEvent(Counted)] })];
  const skus = Array.from({ length: 6000 }, (_, index) => `sku-${index}`);
  const data = { ...createEvent(Counted, { id: '1', skus, lines: skus.map((sku) => ({ sku, at: new Date() })) }) };
  const send = async (fields: object) =>
    (await start({ controllers })).deliver({ id: randomUUID(), type: 'stock.counted', data: { ...data, ...fields } });

  it('is applied although no part of it is valid alone', async () => {
    expect(await send({})).toMatchObject({ status: 201 });
  });

  it('is refused for one invalid value', async () => {
    expect((await send({ skus: [...skus, 1] })).json?.problems).toEqual([expect.stringMatching(/^skus\.6000: /)]);
  });

  it('is refused with 413 if it has too many values', async () => {
    const { status, text } = await send({ skus: Array(600_000).fill(0) });
    expect([status, text]).toEqual([413, expect.stringContaining('at most 524288')]);
  });

  it('gets a short response for thousands of unknown keys', async () => {
    const { status, text } = await send(Object.fromEntries(skus.map((sku) => [sku, 1])));
    expect([status, text.length < 1000]).toEqual([422, true]);
  });
});

describe('a large valid payload whose schema fills in one part from another', () => {
  const start = usePrograms();
  const many = <Item>(itemAt: (index: number) => Item) => Array.from({ length: 6000 }, (_, index) => itemAt(index));
  const lines = z.array(z.object({ currency: z.string() }));
  const Lookup = z.object({ lines: z.array(z.string()), currencies: z.record(z.string(), z.string()) });
  const Defaults = z.object({ lines: z.array(z.object({})), defaults: z.object({ currency: z.string() }).optional() });

  it.each<[string, z.ZodType, unknown]>([
    [
      'a large table after its references',
      z.preprocess(
        ({ lines, currencies }: Partial<z.infer<typeof Lookup>>) => ({
          lines: lines?.map((key) => ({ currency: currencies?.[key] })),
        }),
        z.object({ lines }),
      ),
      { lines: many(String), currencies: Object.fromEntries(many((index) => [index, 'EUR'])) },
    ],
    [
      'defaults for each line',
      z.preprocess(
        ({ lines = [], defaults }: Partial<z.infer<typeof Defaults>>) => ({
          lines: lines.map((line) => ({ ...defaults, ...line })),
        }),
        z.object({ lines }),
      ),
      { lines: many(() => ({})), defaults: { currency: 'EUR' } },
    ],
  ])('is applied: %s', async (_, schema, report) => {
    @OutboxEvent('report.filed', { aggregate: 'report', aggregateId: 'id' })
    class Filed extends eventSchema(z.object({ id: z.string(), report: schema })) {}

    const controllers = [handler('Reports', [Post('events'), Inbox('reports')], { parameters: [InboxEvent(Filed)] })];
    const app = await start({ controllers });
    const answer = await app.deliver({ id: randomUUID(), type: 'report.filed', data: { id: '1', report } });
    expect(answer.status).toBe(201);
  });
});

describe('a large invalid payload of a discriminated union', () => {
  const start = usePrograms();

  it('is not validated whole if a small list beside the discriminator is invalid too', async () => {
    let longest = 0;
    const measure = (list: unknown): unknown => {
      longest = Math.max(longest, Array.isArray(list) ? list.length : 0);
      return list;
    };
    const list = z.preprocess(measure, z.array(z.string()).optional());
    const report = z.discriminatedUnion('kind', [z.object({ kind: z.literal('stock'), skus: list, notes: list })]);
    @OutboxEvent('report.filed', { aggregate: 'report', aggregateId: 'id' })
    class Filed extends eventSchema(z.object({ id: z.string(), report })) {}

    const controllers = [handler('Reports', [Post('events'), Inbox('reports')], { parameters: [InboxEvent(Filed)] })];
    const app = await start({ controllers });
    const data = { id: '1', report: { kind: 'stock', skus: Array(20_000).fill(0), notes: Array(600).fill(0) } };
    expect(await app.deliver({ id: randomUUID(), type: 'report.filed', data })).toMatchObject({ status: 422 });
    expect(longest).toBeLessThan(20_000);
  });
});
