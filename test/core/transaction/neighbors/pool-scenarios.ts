import { setImmediate } from 'node:timers/promises';
import { EventLogService, outsideTransaction } from 'nestjs-transactional-outbox';
import { describe, expect, it, onTestFinished } from 'vitest';
import { mayLackPgBouncer, startPgBouncer } from '../../../support/pgbouncer.js';
import { withRestrictedRole } from '../../../support/restricted-role.js';
import { OUTLAST_THE_WAIT } from '../reserve/pool-app.js';
import { auditOneByOne, createTenantDatabase, POOL_NEIGHBORS, POOL_SIZE, startBeside, withFullPool } from './pools.js';

/** The pool, the reserve, and replacements for the first requests, which were waiting in both. */
const FEW_LOGINS = 20;

/** The most demanding listener and pool class. further-pools.spec.ts has the others. */
export const MAIN_POOL_NEIGHBORS = POOL_NEIGHBORS.filter(([name]) => /acquire.*two|awaits first, with/.test(name));

export function describeFullPool(neighbors: typeof POOL_NEIGHBORS): void {
  describe.each(neighbors)('with a full pool and %s', (_, neighbor) => {
    it('300 loans, one after another, need few logins and fail none of its statements', async () => {
      const app = await startBeside(neighbor);
      let calls = 0;
      await withFullPool(app, () => auditOneByOne(app, ++calls === 1 ? 300 : 0));
      await app.settle();
      expect([await app.countAudits(), app.seen.failures]).toEqual([300, []]);
      expect(app.seen.logins).toBeLessThan(FEW_LOGINS);
    });

    it('90 loans that are requested at once, between other requests, fail none of its statements', async () => {
      const app = await startBeside(neighbor);
      const reads: Promise<unknown>[] = [];
      await withFullPool(app, async () => {
        const writes: Promise<unknown>[] = [];
        while (writes.length < 30) {
          writes.push(app.audit());
          if (writes.length % 5 === 0) reads.push(app.pool.query('select pg_sleep(0.03)'));
          await setImmediate();
        }
        await Promise.all(writes);
      });
      await Promise.all(reads);
      await app.settle();
      expect([await app.countAudits(), app.seen.failures]).toEqual([90, []]);
      expect(app.connections.most).toBeLessThanOrEqual(7);
    });

    it('row-level security applies to a borrowed connection as to any other', async () => {
      const database = await createTenantDatabase();
      onTestFinished(() => database.drop());
      await withRestrictedRole(
        database,
        () => '',
        async (url) => {
          const app = await startBeside(neighbor, { database, url });
          const read = async () => (await app.dataSource.query('select from notes')).length;
          const counts = [...(await withFullPool(app, read)), await read()];
          await app.settle();
          const failures = [...app.seen.failures];
          await app.close();
          expect([counts, failures]).toEqual([Array(4).fill(neighbor.setsTenant ? 1 : 2), []]);
        },
      );
    });
  });
}

export function describeBehindPgBouncer(neighbors: typeof POOL_NEIGHBORS): void {
  describe.skipIf(mayLackPgBouncer).each(['session', 'transaction'])('behind PgBouncer in %s mode', (mode) => {
    describe.each(neighbors)('no statement of %s fails', (_, neighbor) => {
      it('if there are free sessions for the reserve', async () => {
        const app = await startBehind(mode, POOL_SIZE + 4, neighbor);
        await withFullPool(app, () => auditOneByOne(app, 10));
        await app.settle();
        expect([await app.countAudits(), app.seen.failures]).toEqual([30, []]);
      });

      it('if there are none, and the requests wait for the pool', async () => {
        const app = await startBehind(mode, POOL_SIZE, neighbor);
        // Webhook methods reach the reserve through withReserve().
        const write = () => Promise.all([app.audit(), app.module.get(EventLogService).withReserve(app.audit)]);
        await Promise.all(
          app.fill(app.call, (manager, index) =>
            index > 0 ? manager.query(OUTLAST_THE_WAIT) : outsideTransaction(write),
          ),
        );
        await app.settle();
        expect([await app.countAudits(), app.seen.failures]).toEqual([2, []]);
      });
    });
  });
}

export async function startBehind(mode: string, sessions: number, neighbor: Parameters<typeof startBeside>[0]) {
  const database = await createTenantDatabase();
  onTestFinished(() => database.drop());
  const bouncer = await startPgBouncer(database.url, `pool_mode = ${mode}\ndefault_pool_size = ${sessions}`);
  onTestFinished(() => bouncer.close());
  const url = bouncer.through(database.url);
  return { ...(await startBeside(neighbor, { database, url })), url };
}
