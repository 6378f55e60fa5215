import { randomUUID } from 'node:crypto';
import { Post } from '@nestjs/common';
import { connect } from 'amqplib';
import { createEvent, eventSchema, Inbox, InboxEvent, OutboxEvent } from 'nestjs-transactional-outbox';
import { describe, expect, it, onTestFinished } from 'vitest';
import { z } from 'zod';
import { rabbitmq } from '../../../support/brokers.js';
import { startChild } from '../../../support/child-process.js';
import { createMigratedDatabase } from '../../../support/database.js';
import { handler, usePrograms } from '../discovery/handler-app.js';
import { structured } from '../inbox-app.js';

const PROGRAM = new URL('../../../processes/dist/small-heap-receiver.js', import.meta.url);
const LIBRARIES = ['class-validator', 'zod', 'valibot'];
const LINE = { sku: 'a', count: 1, cents: 1 };
const SLOW = 300_000;

const TOO_MANY = { lines: Array(600_000).fill({}) };
/** Below the limit on values, and valid at its start. */
const INVALID = { lines: [...Array(3000).fill(LINE), ...Array(500_000).fill({})] };
/** Both have just under 1 MiB, the default limit of a sender. */
const LARGEST = [{ readings: Array(524_200).fill(0) }, { lines: Array(32_000).fill(LINE) }];

const bodyOf = (type: string, fields: object) => structured({ id: randomUUID(), type, data: { id: '1', ...fields } });

describe('a receiver with a heap of 256 MB', () => {
  async function startReceiver(env: Record<string, string>) {
    const database = await createMigratedDatabase();
    const child = startChild(PROGRAM, {
      env: { NODE_OPTIONS: '--max-old-space-size=256', DATABASE: database.url, ...env },
    });
    onTestFinished(async () => {
      await child.kill('SIGKILL');
      await database.drop();
    });
    return { database, url: (await child.waitForLine(/^listens /)).slice('listens '.length) };
  }

  it.each([
    ['express', 'events', LIBRARIES],
    ['fastify', 'source', ['zod']],
  ])(
    'refuses huge invalid payloads briefly, and applies the largest valid ones, on %s at /%s',
    async (PLATFORM, path, types) => {
      const { url } = await startReceiver({ PLATFORM });
      async function send(type: string, fields: object) {
        const headers = { 'content-type': 'application/cloudevents+json' };
        const response = await fetch(`${url}/${path}`, { method: 'POST', headers, body: bodyOf(type, fields) });
        return { status: response.status, text: await response.text() };
      }
      for (const type of types) {
        expect(await send(type, TOO_MANY)).toEqual({ status: 413, text: expect.stringContaining('at most 524288') });
        const { status, text } = await send(type, INVALID);
        expect([status, JSON.parse(text).problems.length]).toEqual([422, 100]);
        expect(JSON.parse(text).problems[0]).toMatch(/^lines\.3000\.sku/);
        for (const fields of LARGEST) expect(await send(type, fields)).toEqual({ status: 201, text: 'applied' });
      }
    },
    SLOW,
  );

  it.skipIf(rabbitmq.mayLack)(
    'parks such messages of a broker, and applies the next one',
    async () => {
      const QUEUE = `large-payloads-${randomUUID()}`;
      const connection = await connect(rabbitmq.url);
      const channel = await connection.createChannel();
      onTestFinished(async () => {
        await channel.deleteQueue(QUEUE);
        await connection.close();
      });
      const { database } = await startReceiver({ RABBITMQ: rabbitmq.url, QUEUE });
      for (const fields of [TOO_MANY, INVALID, { lines: [LINE] }]) {
        channel.sendToQueue(QUEUE, Buffer.from(bodyOf('zod', fields)), { contentType: 'application/cloudevents+json' });
      }
      await expect.poll(() => database.query('select from processed_events'), { timeout: SLOW }).toHaveLength(1);
      expect(await database.query('select from processed_events_failed where parked_at is not null')).toHaveLength(2);
    },
    SLOW,
  );
});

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
