import { Injectable, UseInterceptors } from '@nestjs/common';
import { Test } from '@nestjs/testing';
import { AggregateId, OnOutboxEvent, OutboxEvent, OutboxService } from 'nestjs-transactional-outbox';
import { drain, OutboxTestingModule, TestListeners } from 'nestjs-transactional-outbox/testing';
import { DataSource } from 'typeorm';
import { expect, it, onTestFinished } from 'vitest';
import { useApplications } from '../core/listeners/listener-app.js';
import { automatic } from '../core/listeners/recording-listener.js';

/** Like the result of `createMock()`: every member is a function that returns another mock. */
function automaticMock(): object {
  return new Proxy({}, { get: (_, key) => (key === 'then' || typeof key === 'symbol' ? undefined : automaticMock) });
}

@OutboxEvent('invited', { aggregate: 'user' })
class Invited {
  @AggregateId() id = '1';
}

@Injectable()
class Mail {
  @OnOutboxEvent('direct', Invited)
  direct(_event: Invited): object {
    return automaticMock();
  }

  @UseInterceptors({ intercept: (_, next) => next.handle() })
  @OnOutboxEvent('intercepted', Invited)
  intercepted(_event: Invited): object {
    return automaticMock();
  }
}

const { start } = useApplications();

it('deliver() finishes if a listener returns an automatic mock', async () => {
  const module = await Test.createTestingModule({ imports: [OutboxTestingModule], providers: [Mail] }).compile();
  onTestFinished(() => module.close());
  expect(await module.get(TestListeners).deliver(new Invited())).toEqual({
    direct: 'processed',
    intercepted: 'processed',
  });
});

it('drain() finishes if a listener returns an automatic mock', async () => {
  const app = await start({ outbox: automatic(), providers: [Mail] });
  const outbox = app.get(OutboxService);
  await outbox.transaction(() => outbox.emit(new Invited()));
  await drain(app);
  expect(await app.get(DataSource).query('select from processed_events')).toHaveLength(2);
});
