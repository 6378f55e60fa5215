import { OutboxDispatcher } from 'nestjs-transactional-outbox';
import { DataSource } from 'typeorm';
import { describe, expect, it, onTestFinished } from 'vitest';
import { startChild } from '../../support/child-process.js';
import { eventually } from '../../support/eventually.js';
import { Mail, Stock, sell, useApplications } from './listener-app.js';
import { automatic, recordingListener } from './recording-listener.js';

const { start } = useApplications();
const PROGRAM = new URL('../../processes/bundled/crash-beside-mail.js', import.meta.url);

describe('an event that kills the process in one listener', { timeout: 120_000 }, () => {
  it.each(['3', '1'])('makes no dead letter of another listener that has %s attempts', async (attempts) => {
    const app = await start({ providers: [Mail, Stock], outbox: automatic() });
    const database = app.get(DataSource);
    await sell(app, 3);
    await database.query(`update outbox_event set payload = '{"sku": "fatal"}'
      where id = (select event_id from outbox_delivery order by id limit 1)`);
    const env = { DATABASE: (database.options as { url: string }).url, MAIL_ATTEMPTS: attempts };

    const exits = [];
    for (let run = 0; run < 4; run += 1) {
      const child = startChild(PROGRAM, { env });
      onTestFinished(() => child.kill('SIGKILL'));
      exits.push(await child.exited);
      await database.query("update outbox_delivery set lease_until = lease_until - interval '1 minute'");
    }

    const left = await database.query(`select destination, status, payload ->> 'sku' as sku
      from outbox_delivery d join outbox_event e on e.id = d.event_id`);
    expect(left).toEqual([{ destination: 'stock', status: 1, sku: 'fatal' }]);
    expect(exits).toEqual([undefined, undefined, undefined, 0]);
  });
});

it('after two crashes at default settings, a listener that hangs does not hold up another', async () => {
  const [report, mail] = [recordingListener('report'), recordingListener('mail')];
  const app = await start({ providers: [report.provider, mail.provider], outbox: automatic() });
  await sell(app, 4);
  await app.get(DataSource).query('update outbox_delivery set attempts = 2, expiries = 1, lease_until = now()');
  const finish = report.block();
  const drained = app.get(OutboxDispatcher).drain();
  await eventually(() => expect(mail.calls).toHaveLength(4));
  finish();
  expect(await drained).toMatchObject({ delivered: 8 });
});
