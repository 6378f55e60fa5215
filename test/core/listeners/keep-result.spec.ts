import { Injectable } from '@nestjs/common';
import { OnOutboxEvent, type OnOutboxEventOptions } from 'nestjs-transactional-outbox';
import { drain } from 'nestjs-transactional-outbox/testing';
import { DataSource } from 'typeorm';
import { expect, it } from 'vitest';
import { captureLog } from '../../support/capture-log.js';
import { ItemSold, sell, useApplications } from './listener-app.js';
import { automatic } from './recording-listener.js';

const { start } = useApplications();

it('keepResult is not an option of a listener, whose result is never stored', async () => {
  const warnings = captureLog('warn');

  @Injectable()
  class Receipts {
    @OnOutboxEvent('receipts', ItemSold, { keepResult: true } as OnOutboxEventOptions)
    async onSold(): Promise<string> {
      return 'receipt';
    }
  }
  const app = await start({ outbox: automatic(), providers: [Receipts] });
  await sell(app);
  await drain(app);
  expect(await app.get(DataSource).query('select result from processed_events')).toEqual([{ result: null }]);
  expect(warnings).toContainEqual(expect.stringContaining('"keepResult" is not an option'));
});
