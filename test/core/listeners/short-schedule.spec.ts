import type { OnOutboxEventOptions } from 'nestjs-transactional-outbox';
import { describe, expect, it } from 'vitest';
import { useApplications } from './listener-app.js';
import { automatic, recordingListener } from './recording-listener.js';

const { start, logs } = useApplications();

async function warningsAtStartup(options: OnOutboxEventOptions) {
  const providers = ['mail', 'crm'].map((name) => recordingListener(name, options).provider);
  await start({ outbox: { ...automatic(), startUpChecks: 'refuse' }, providers });
  return logs.filter((line) => line.includes('retry schedule'));
}

describe('the retry schedule at startup', () => {
  it.each([
    [{ retryCapMs: 60_000 }, 'about 4 minutes at mail, crm'],
    [{ retryBaseMs: 1000 }, 'about 12 minutes at mail, crm'],
    [{ backoff: () => 5000 }, '11 delays'],
  ])('is reported once with its length, and does not prevent the start: %o', async (options, length) => {
    expect(await warningsAtStartup(options)).toEqual([expect.stringMatching(`${length}.*maxAttempts`)]);
  });

  it.each([
    {},
    { retryCapMs: 60_000, maxAttempts: 12 },
    { backoff: () => 5000, maxAttempts: 3 },
    { retryBaseMs: 120_000, retryCapMs: 86_400_000 },
  ])('is not reported if it is long, or if its attempts were chosen: %o', async (options) => {
    expect(await warningsAtStartup(options)).toEqual([]);
  });
});
