import { readFileSync, writeFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, it, onTestFinished } from 'vitest';
import { LAST_RELEASE } from '../../release/versions.js';
import { startChild } from '../../support/child-process.js';
import { dispatcherProgram, environmentOf } from '../../support/dispatcher-process.js';
import { eventually } from '../../support/eventually.js';
import { emitSteps, startOutboxApp } from '../../support/outbox-app.js';
import { startRecordingServer } from '../../support/recording-server.js';

const PATIENT = { timeoutMs: 60_000 };

it('a dispatcher of the last release delivers new events of an aggregate that was erased during a publish', {
  timeout: 120_000,
}, async () => {
  const program = new URL('released-dispatcher-for-erasure.mjs', dispatcherProgram);
  const archive = new URL(`../../release/${LAST_RELEASE}/dispatcher.mjs.gz`, import.meta.url);
  writeFileSync(program, gunzipSync(readFileSync(archive)));
  const app = await startOutboxApp();
  onTestFinished(() => app.close());
  const received: string[] = [];
  const receiver = await startRecordingServer(async ({ body }) => {
    const { orderId, step } = JSON.parse(body.toString()).data;
    received.push(`${orderId} ${step}`);
    if (orderId !== 'erased' || step !== 1) return { status: 204 };
    await app.outbox.erase({ aggregateType: 'order', aggregateId: 'erased' });
    await emitSteps(app, 'erased', 4);
    return { status: 500 };
  });
  onTestFinished(() => receiver.close());
  await emitSteps(app, 'erased', 1, 2, 3);
  await emitSteps(app, 'kept', 1, 2);

  const dispatcher = startChild(program, { env: environmentOf(app.database, receiver) });
  await eventually(() => expect(received).toContain('erased 4'), PATIENT);
  await eventually(async () => expect(await app.database.query('select from outbox_delivery')).toEqual([]), PATIENT);
  await dispatcher.kill('SIGTERM');
  expect(received.sort()).toEqual(['erased 1', 'erased 4', 'kept 1', 'kept 2']);
});
