import type { INestApplicationContext } from '@nestjs/common';
import { InboxBacklogService } from 'nestjs-transactional-outbox';
import { expect } from 'vitest';
import { publish } from '../../../brokers/settlement/consumer.js';
import { PATIENT } from '../../../brokers/shared/server-harness.js';

/** An event of the aggregate `a`, which keeps its order without a sequence. */
export function stepEvent(step: number, payload: object = {}) {
  return { aggregateId: 'a', sequence: undefined, isOrdered: true, payload: { step, ...payload } };
}

export async function send(queue: Parameters<typeof publish>[0], ...steps: number[]): Promise<void> {
  for (const step of steps) await publish(queue, stepEvent(step));
}

export function untilBacklog({ app }: { app: INestApplicationContext }, expected: object): Promise<void> {
  return expect.poll(() => app.get(InboxBacklogService).read(), PATIENT).toMatchObject([expected]);
}
