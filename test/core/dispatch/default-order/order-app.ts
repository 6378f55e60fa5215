import { IsInt } from 'class-validator';
import { AggregateId, OutboxEvent, type PublishOutcome } from 'nestjs-transactional-outbox';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import type { QueryRunner } from 'typeorm';
import type { IsolationLevel } from 'typeorm/driver/types/IsolationLevel.js';
import { onTestFinished } from 'vitest';
import type { OutboxAppOptions } from '../../../support/outbox-app.js';
import { type OutboxQueue, startOutboxQueue } from '../../../support/outbox-queue.js';

/** Leaves `ordered` unset. */
@OutboxEvent('order.changed', { aggregate: 'order' })
export class OrderChanged {
  @AggregateId()
  orderId: string;

  @IsInt()
  step: number;
}

export function changed(orderId: string, step: number): OrderChanged {
  return Object.assign(new OrderChanged(), { orderId, step });
}

export interface OrderApp extends OutboxQueue {
  /** The outcomes of the next events that `memory` gets. It accepts any further ones. */
  readonly answers: PublishOutcome[];
  /** An open transaction of the application's own. */
  begin(isolation?: IsolationLevel): Promise<OpenTransaction>;
  /** Delivers everything, and returns the steps that `memory` has accepted. */
  delivered(): Promise<number[]>;
}

export interface OpenTransaction {
  readonly runner: QueryRunner;
  emit(...events: readonly object[]): Promise<unknown>;
  commit(): Promise<void>;
}

export async function startOrderApp(options: OutboxAppOptions = {}): Promise<OrderApp> {
  const answers: PublishOutcome[] = [];
  const memory = new MemoryTransport({ respond: () => answers.shift() ?? { kind: 'delivered' } });
  const app = await startOutboxQueue({ memory, events: [OrderChanged], poolSize: 20, ...options });
  const runners: QueryRunner[] = [];
  onTestFinished(async () => {
    for (const runner of runners.filter(({ isReleased }) => !isReleased)) {
      if (runner.isTransactionActive) await runner.rollbackTransaction();
      await runner.release();
    }
    await app.close();
  });
  return {
    ...app,
    answers,
    async begin(isolation) {
      const runner = app.dataSource.createQueryRunner();
      runners.push(runner);
      await runner.startTransaction(isolation);
      return {
        runner,
        emit: (...events) => app.outbox.emit(runner.manager, events),
        commit: () => runner.commitTransaction().then(() => runner.release()),
      };
    },
    async delivered() {
      await app.dispatcher.drain();
      return app.memory.accepted.map(({ envelope }) => Object(envelope.payload).step);
    },
  };
}
