import type { Type } from '@nestjs/common';
import { expect, it, onTestFinished, vi } from 'vitest';
import { PLATFORMS, startDashboardApp } from '../dashboard/dashboard-app.js';
import { loadExample } from './load-example.js';

it.each(PLATFORMS)(
  "the manual's token guard on %s accepts only the token, and nothing if it is unset",
  async (platform) => {
    const { TokenGuard } = await loadExample<{ TokenGuard: Type }>('operations/dashboard.md', 'Trying it with a token');
    const app = await startDashboardApp({ platform, dashboard: { guards: [TokenGuard], login: 'bearer' } });
    onTestFinished(() => app.close());
    onTestFinished(() => void vi.unstubAllEnvs());
    const isAccepted = async (authorization: string) =>
      (await fetch(`${app.url}/api/overview`, { headers: { authorization } })).ok;

    for (const token of [undefined, '', 'long-and-random']) {
      vi.stubEnv('DASHBOARD_TOKEN', token);
      for (const wrong of ['', 'Bearer ', 'Bearer undefined', `Basic ${btoa(':wrong')}`]) {
        expect(await isAccepted(wrong)).toBe(false);
      }
    }
    expect(await isAccepted(`Basic ${btoa(':long-and-random')}`)).toBe(true);
  },
);
