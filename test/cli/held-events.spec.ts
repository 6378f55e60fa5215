import { describe, expect, it } from 'vitest';
import { openSender, startReceiver } from '../core/dispatch/retry/receiver-app.js';
import { outboxHere } from './outbox-cli.js';

/** One event was rejected, and then another got a 503 that asks for an hour's pause. The receiver has been repaired. */
async function startAfterRepair() {
  const [sender, receiver] = [await openSender(), await startReceiver(() => ({ status: 400 }))];
  const app = await sender.start({ url: receiver.url });
  await sender.emit('rejected');
  await app.dispatcher.drain();
  receiver.answerWith(() => ({ status: 503, headers: { 'retry-after': '3600' } }));
  const [id = ''] = await sender.emit('refused');
  await app.dispatcher.drain();
  receiver.answerWith(() => ({ status: 204 }));
  const env = { DATABASE_URL: sender.queue.database.url };
  const run = (line: string) => outboxHere([...line.split(' '), '--reason', 'repaired', '--yes'], { env });
  return { sender, id, run, drain: () => app.dispatcher.drain() };
}

describe('a command that should let events flow', () => {
  it.each([
    ['resume memory', 1],
    ['dead-letters redrive --all', 2],
  ])('`%s` names the retry that ends a Retry-After', async (line, delivered) => {
    const { run, drain } = await startAfterRepair();
    const retry = 'events retry --destination memory';
    expect(await run(line)).toMatchObject({
      code: 0,
      err: expect.stringContaining(`outbox ${retry} --reason repaired`),
    });
    expect(await drain()).toMatchObject({ claimed: 0 });
    expect((await run(retry)).out).toContain('1 event due now.');
    expect(await drain()).toMatchObject({ delivered });
  });

  it('`events retry` probes for an event that has not been tried, and records that', async () => {
    const { sender, run, drain } = await startAfterRepair();
    const [untried] = await sender.emit('untried');
    expect(await run(`events retry ${untried}`)).toMatchObject({ code: 0 });
    expect(await drain()).toMatchObject({ delivered: 1 });
    expect(await sender.queue.database.query('select action from outbox_delivery_operation')).toEqual([
      { action: 'retry' },
    ]);
  });

  it('`events retry` fails for an event that waits behind the refused one', async () => {
    const { sender, run } = await startAfterRepair();
    const [follower] = await sender.emit('refused');
    expect(await run(`events retry ${follower}`)).toMatchObject({
      code: 1,
      err: expect.stringContaining('events show'),
    });
  });

  it.each([
    ["paused_at = now(), paused_by = 'ops'", 'outbox resume memory --reason repaired'],
    ['unconfigured_at = now()', 'No dispatcher is known to have the destination memory'],
  ])('`events retry` says why nothing is sent if %s', async (assignments, advice) => {
    const { sender, id, run } = await startAfterRepair();
    await sender.queue.database.query(`update outbox_destination set ${assignments}`);
    expect(await run(`events retry ${id}`)).toMatchObject({ code: 0, err: expect.stringContaining(advice) });
  });
});
