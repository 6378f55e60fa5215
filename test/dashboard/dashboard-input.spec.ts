import { describe, expect, it, onTestFinished } from 'vitest';
import { PLATFORMS, startDashboardApp } from './dashboard-app.js';

const DEEP = `${'['.repeat(40_000)}${']'.repeat(40_000)}`;
const TOO_LARGE = '9'.repeat(19);

describe("the dashboard's API", () => {
  it.each(PLATFORMS)('responds with 400 to a deeply nested field and an oversized id on %s', async (platform) => {
    const app = await startDashboardApp({ platform });
    onTestFinished(() => app.close());
    const headers = { 'content-type': 'application/json', 'x-outbox-dashboard': '1' };
    for (const path of ['replay', 'dead-letters/redrive']) {
      for (const field of ['atMost', 'perSecond', 'allowOutOfOrder', 'reason', 'type', 'ids', 'eventIds']) {
        const body = `{"by":"anna","reason":"test","destination":"shipping","atMost":1,"${field}":${DEEP}}`;
        const { status } = await fetch(`${app.url}/api/${path}`, { method: 'POST', headers, body });
        expect.soft(status, `${path} ${field}`).toBe(400);
      }
    }
    for (const path of [
      `dead-letters/${TOO_LARGE}`,
      `dead-letters?after=${TOO_LARGE}`,
      `operations?after=${TOO_LARGE}-1`,
    ])
      expect.soft((await fetch(`${app.url}/api/${path}`)).status, path).toBe(400);
  });
});
