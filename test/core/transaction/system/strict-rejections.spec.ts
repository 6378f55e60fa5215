import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';

const PROGRAM = `
  const { setImmediate } = require('node:timers/promises');
  const { RecordingOutbox } = require('./libs/outbox/dist/testing/index.cjs');
  const outbox = new RecordingOutbox();
  const login = outbox.transaction(async () => {
    void setImmediate().then(() => outbox.transaction(async () => {}));
    throw new Error('wrong password');
  });
  login.catch(() => setImmediate()).then(() => setImmediate()).then(() => Promise.reject(new Error('unrelated')));`;

it('with --unhandled-rejections=strict, unawaited work that the library rejects is logged once, and an unrelated rejection ends the process', () => {
  const args = ['--unhandled-rejections=strict', '--eval', PROGRAM];
  const { status, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
  expect(stderr.match(/work that was not awaited/g)).toHaveLength(1);
  expect({ status, stderr }).toEqual({ status: 1, stderr: expect.stringContaining('Error: unrelated') });
});
