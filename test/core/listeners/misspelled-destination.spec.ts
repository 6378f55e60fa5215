import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import { expect, it } from 'vitest';
import { captureLog } from '../../support/capture-log.js';
import { Mail, useApplications } from './listener-app.js';

const { start } = useApplications();

it.each([
  ['a misspelled name get a warning', 'mial', [Mail], 1],
  ["the listener's name get no warning", 'mail', [Mail], 0],
  ['the name of a listener in another process get no warning', 'mail', [], 0],
])('settings under %s', async (_, name, providers, count) => {
  const warnings = captureLog('warn');
  const destinations = { [name]: { transport: new InProcessTransport(), maxAttempts: 3 } };
  await start({ providers, outbox: { listeners: { classes: [Mail] }, destinations, startUpChecks: 'refuse' } });
  expect(warnings.filter((line) => line.includes(`"${name}" has neither a listener nor a route`))).toHaveLength(count);
});

it("the error for a listener's settings without a transport names InProcessTransport", async () => {
  // The types require a transport, but a factory without a return type is not checked.
  const destinations = { mail: { maxAttempts: 3 } } as never;
  await expect(start({ providers: [Mail], outbox: { listeners: true, destinations } })).rejects.toThrow(
    'new InProcessTransport()',
  );
});
