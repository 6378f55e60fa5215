import { setTimeout as wait } from 'node:timers/promises';
import { Injectable } from '@nestjs/common';
import { type HandlerAttempt, InboxAttempt, OnOutboxEvent } from 'nestjs-transactional-outbox';
import { drain } from 'nestjs-transactional-outbox/testing';
import { expect, it, onTestFinished, vi } from 'vitest';
import { entriesOf, listening, Posted, post } from './batch-app.js';
import { useApplications } from './listener-app.js';

const { start } = useApplications();

@Injectable()
class Calls {
  @OnOutboxEvent('calls', Posted, { batch: {} })
  async call(events: Posted[], @InboxAttempt() { signal }: HandlerAttempt): Promise<void> {
    await Promise.all(events.map(() => wait(1, undefined, { signal })));
  }
}

it("a batch listener can pass its attempt's signal to a call for each event without a warning of Node", async () => {
  const app = await start({ outbox: listening(), providers: [Calls] });
  await post(app, entriesOf('abc', 10));
  const warn = vi.spyOn(process, 'emitWarning');
  onTestFinished(() => warn.mockRestore());
  expect(await drain(app)).toMatchObject({ delivered: 30 });
  expect(warn).not.toHaveBeenCalled();
});
