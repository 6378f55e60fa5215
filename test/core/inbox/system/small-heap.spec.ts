import { randomUUID } from 'node:crypto';
import { connect } from 'amqplib';
import { describe, expect, it, onTestFinished } from 'vitest';
import { rabbitmq } from '../../../support/brokers.js';
import { startChild } from '../../../support/child-process.js';
import { createMigratedDatabase } from '../../../support/database.js';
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
