import { OutboxHealthService } from 'nestjs-transactional-outbox';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { type ReplicatedServer, startReplicatedServer } from '../../support/standby.js';
import { isReading } from '../../support/wal-app.js';
import { causeIncident, cli, expectReadsToWork, pauseOnDashboard, startShop, writingCommands } from './shop.js';

describe('on a hot standby', { timeout: 120_000 }, () => {
  let server: ReplicatedServer;
  beforeAll(async () => {
    server = await startReplicatedServer();
  }, 60_000);
  afterAll(() => server.stop());

  it.each(['poll', 'wal'] as const)(
    'reads work, and writes fail with an error that mentions the standby (relay %s)',
    async (relay) => {
      const { primary, standby } = await server.createDatabase();
      const shop = await startShop(primary.url, { relay, wal: { leaseMs: 600_000 } });
      onTestFinished(() => shop.app.close());
      if (relay === 'wal') await isReading({ database: primary });
      await shop.deliverOne();
      await server.catchUp();
      const viewer = await startShop(standby.url, { dispatcher: { enabled: false } });
      onTestFinished(() => viewer.app.close());

      const health = await viewer.app.get(OutboxHealthService).check();
      expect(health.destinations).toMatchObject([{ destination: 'memory', status: 'up' }]);
      expect(health.relay?.status).toBe(relay === 'wal' ? 'up' : undefined);
      expect(await cli(standby.url, 'status')).toMatchObject({ code: 0 });
      expect(await cli(standby.url, 'doctor')).toMatchObject({ code: 0, out: expect.stringContaining('is a standby') });

      const incident = await causeIncident(shop, primary);
      await server.catchUp();
      await expectReadsToWork(standby.url, viewer, incident);
      for (const command of writingCommands(incident)) {
        const refusal = { code: 1, err: expect.stringContaining('connected to a standby') };
        expect([command, await cli(standby.url, command)]).toMatchObject([command, refusal]);
      }
      const response = await pauseOnDashboard(viewer);
      expect([response.status, await response.text()]).toEqual([503, expect.stringContaining('standby')]);
    },
  );
});
