import { createHmac, randomBytes, randomUUID } from 'node:crypto';
import { type Child, startProcess } from '../measure/child-process.js';
import { type Comparison, compare } from '../measure/comparison.js';
import { interleave, type Side } from '../measure/interleave.js';
import type { Usage } from '../processes/webhook-receiver.js';
import type { Bench, Target, TargetResult } from './target.js';

const KEY = randomBytes(32);
/** Each is about 1.9 MiB of JSON. */
const SHAPES: Readonly<Record<string, () => unknown>> = {
  'small objects': () => Array.from({ length: 50_000 }, (_, id) => ({ id, name: `n${id}`, done: true })),
  'one string': () => randomBytes(1_490_000).toString('base64'),
};

/** The plain route only parses the body. A background route's time includes the later call of its method. */
export const largeBody: Target = {
  id: 'large-body',
  title: 'CPU time of the receiving process for a webhook of 1.9 MiB',
  run: (bench: Bench): Promise<TargetResult> =>
    bench.server.withDatabase(async (database) => {
      const receiver = startProcess('webhook-receiver', [database.url, KEY.toString('base64')]);
      try {
        return { comparisons: await measureShapes(bench, receiver) };
      } finally {
        await receiver.stop();
      }
    }),
};

async function measureShapes({ progress, repeats, size }: Bench, receiver: Child): Promise<Comparison[]> {
  const url = String(await receiver.next());
  const comparisons: Comparison[] = [];
  for (const [shape, data] of Object.entries(SHAPES)) {
    progress.step(shape);
    const body = JSON.stringify({ type: 'bench.noted', data: data() });
    const side = (name: string, path: string): Side => ({
      name,
      measure: () => cpuMsPerCall(receiver, size(6, 1), () => post(`${url}/${path}`, body)),
    });
    const sides = {
      plain: side('plain route', 'plain'),
      request: side('inbox route', 'request'),
      background: side('background route', 'background'),
    };
    const { plain, request, background } = await interleave(sides, { repeats, unit: 'ms', progress });
    comparisons.push(
      compare(`in the request, ${shape}`, request, plain, { atMost: 3 }),
      compare(`in the background, ${shape}`, background, plain, { atMost: 3 }),
    );
  }
  return comparisons;
}

async function cpuMsPerCall(receiver: Child, calls: number, send: () => Promise<void>): Promise<number> {
  const before = await usageOf(receiver);
  for (let call = 0; call < calls; call += 1) await send();
  const after = await usageOf(receiver);
  const handled = after.calls - before.calls;
  if (handled !== calls) throw new Error(`${handled} of ${calls} requests were handled, so the measurement is void`);
  return (after.cpuMs - before.cpuMs) / calls;
}

async function usageOf(receiver: Child): Promise<Usage> {
  receiver.send({});
  return (await receiver.next()) as Usage; // its only reply
}

async function post(url: string, body: string): Promise<void> {
  const id = randomUUID();
  const timestamp = String(Math.floor(Date.now() / 1000));
  const headers = {
    'content-type': 'application/json',
    'webhook-id': id,
    'webhook-timestamp': timestamp,
    'webhook-signature': `v1,${createHmac('sha256', KEY).update(`${id}.${timestamp}.${body}`).digest('base64')}`,
  };
  const { status } = await fetch(url, { method: 'POST', headers, body });
  if (status !== 201) throw new Error(`${url} returned ${status}`);
}
