import { Injectable } from '@nestjs/common';
import type { TestingModule } from '@nestjs/testing';
import { IsInt } from 'class-validator';
import {
  AggregateId,
  type EventClass,
  InboxEvent,
  NonRetryableError,
  OnOutboxEvent,
  type OnOutboxEventOptions,
  OutboxEvent,
  OutboxService,
  RetryLaterError,
} from 'nestjs-transactional-outbox';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import { drain } from 'nestjs-transactional-outbox/testing';
import { DataSource } from 'typeorm';
import { describe, expect, it } from 'vitest';
import { useApplications } from '../../listeners/listener-app.js';

function eventClassWith(options: { ordered?: boolean; onDead?: 'block' | 'skip' } = {}) {
  @OutboxEvent('account.changed', { aggregate: 'account', ...options })
  class AccountChanged {
    @AggregateId()
    accountId = 'a';

    @IsInt()
    step: number;
  }
  return AccountChanged;
}

const { start } = useApplications();

/** A listener that throws `error` for step 1, and records the other steps. */
async function startListener(Changed: EventClass, options: OnOutboxEventOptions, error: Error) {
  const seen: number[] = [];
  @Injectable()
  class Listener {
    @OnOutboxEvent('account', Changed, options)
    async on(@InboxEvent(Changed) { step }: { step: number }): Promise<void> {
      if (step === 1) throw error;
      seen.push(step);
    }
  }
  const app = await start({ providers: [Listener], outbox: { listeners: { transport: new InProcessTransport() } } });
  return { app, seen };
}

async function emitSteps(app: TestingModule, Changed: EventClass, ...steps: number[]): Promise<void> {
  const outbox = app.get(OutboxService);
  await outbox.transaction(() => outbox.emit(steps.map((step) => Object.assign(new Changed(), { step }))));
}

const FAILURES = { retry: new Error('busy'), 'dead letter': new NonRetryableError('rejected') };
const WITHOUT_TRANSACTION = { transaction: false } as const;

it.each([
  [{}, {}, 'retry', 'waits'],
  [{}, {}, 'dead letter', 'waits'],
  [{ onDead: 'skip' }, {}, 'retry', 'waits'],
  [{ onDead: 'skip' }, {}, 'dead letter', 'passes'],
  [{}, { ...WITHOUT_TRANSACTION, ordered: true }, 'retry', 'waits'],
  [{}, { ...WITHOUT_TRANSACTION, ordered: true }, 'dead letter', 'waits'],
  [{}, { ...WITHOUT_TRANSACTION, ordered: false }, 'dead letter', 'passes'],
  [{ onDead: 'skip' }, WITHOUT_TRANSACTION, 'dead letter', 'passes'],
  [{ onDead: 'block' }, WITHOUT_TRANSACTION, 'dead letter', 'waits'],
  [{ ordered: true }, WITHOUT_TRANSACTION, 'dead letter', 'waits'],
  [{ ordered: false }, {}, 'retry', 'passes'],
  [{ ordered: false }, { ordered: true }, 'retry', 'passes'],
  [{}, { ordered: false }, 'retry', 'passes'],
  [{ ordered: true }, { ordered: false }, 'retry', 'passes'],
] as const)('with a class %j and a listener %j, the event after a %s %s', async (ofClass, options, failure, result) => {
  const Changed = eventClassWith(ofClass);
  const { app, seen } = await startListener(Changed, options, FAILURES[failure]);
  await emitSteps(app, Changed, 1, 2);
  await drain(app);
  expect(seen).toEqual(result === 'waits' ? [] : [2]);
});

it('a numbered event that is missing from the log blocks a listener without a transaction', async () => {
  const Changed = eventClassWith({ ordered: true });
  const { app, seen } = await startListener(Changed, WITHOUT_TRANSACTION, FAILURES.retry);
  await emitSteps(app, Changed, 1, 2);
  await app.get(DataSource).query('delete from outbox_event where sequence = 1');
  await drain(app);
  expect(seen).toEqual([]);
});

describe('a listener that is given "ordered: false"', () => {
  it.each([
    ['a deferred event', new RetryLaterError('waits for step 2', 60_000)],
    ['a dead letter', new NonRetryableError('rejected')],
  ])('gets the events that were queued behind %s', async (_, error) => {
    const Changed = eventClassWith();
    const before = await startListener(Changed, {}, error);
    await emitSteps(before.app, Changed, 1, 2, 3);
    await drain(before.app);
    expect(before.seen).toEqual([]);

    const after = await startListener(Changed, { ordered: false }, error);
    await drain(after.app);
    expect(after.seen.sort()).toEqual([2, 3]);
  });

  it('leaves queued events with a sequence in their order', async () => {
    const Changed = eventClassWith({ ordered: true });
    const before = await startListener(Changed, {}, FAILURES.retry);
    await emitSteps(before.app, Changed, 1, 2);
    const after = await startListener(Changed, { ordered: false }, FAILURES.retry);
    await drain(after.app);
    expect(after.seen).toEqual([]);
  });
});
