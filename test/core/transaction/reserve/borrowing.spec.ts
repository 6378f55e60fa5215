import { randomUUID } from 'node:crypto';
import { OutboxHealthService, outsideTransaction } from 'nestjs-transactional-outbox';
import type { DataSource, EntityManager } from 'typeorm';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { createMigratedDatabase } from '../../../support/database.js';
import { eventually } from '../../../support/eventually.js';
import { gate } from '../../../support/gate.js';
import { noted } from '../../../support/outbox-app.js';
import { withRestrictedRole } from '../../../support/restricted-role.js';
import { type Open, OUTLAST_THE_WAIT, type PoolApp, startPoolApp } from './pool-app.js';

const separateCall =
  (app: PoolApp): Open =>
  (work) =>
    outsideTransaction(() => app.call(work));

describe('thirty requests that each hold a transaction and await a second connection', () => {
  it.each<[string, 'call' | 'plain', (app: PoolApp) => Promise<unknown>]>([
    ['a call with outsideTransaction()', 'call', (app) => outsideTransaction(app.audit)],
    ['a call with a separate call', 'call', (app) => separateCall(app)(app.audit)],
    [
      'a call with a query runner',
      'call',
      (app) => app.onRunner((manager) => outsideTransaction(() => app.audit(manager))),
    ],
    ['a plain transaction with a separate call', 'plain', (app) => separateCall(app)(app.audit)],
    ['a plain transaction with outsideTransaction()', 'plain', (app) => outsideTransaction(app.audit)],
  ])('all succeed, and so does an unrelated read: %s', async (_, open, write) => {
    const app = await startPoolApp();
    const requests = Promise.all(app.fill(app[open], () => write(app), 30));
    expect(await app.dataSource.query('select 1 as one')).toEqual([{ one: 1 }]);
    await requests;
    expect(await app.countAudits()).toBe(30);
    expect(app.connections.most).toBeLessThanOrEqual(14);
    await eventually(() => expect([app.pool.idleCount, app.pool.waitingCount]).toEqual([10, 0]));
  });

  it('all succeed if the application has wrapped a bound method of the driver', async () => {
    const prepare = ({ driver }: DataSource) => {
      const obtain = driver.obtainMasterConnection.bind(driver);
      driver.obtainMasterConnection = () => obtain();
    };
    const app = await startPoolApp({ prepare });
    await Promise.all(app.fill(app.call, () => outsideTransaction(app.audit), 30));
    expect(await app.countAudits()).toBe(30);
  });

  it('all succeed in plain transactions that have emitted', async () => {
    const app = await startPoolApp();
    const emitAndAudit = (manager: EntityManager) =>
      app.outbox.emit(manager, noted(randomUUID())).then(() => app.audit());
    await Promise.all(app.fill(app.plain, emitAndAudit, 30));
    expect(await app.countAudits()).toBe(30);
  });

  it.each<[string, (app: PoolApp) => Open]>([
    ['separate calls', separateCall],
    ['query runners', (app) => (work) => outsideTransaction(() => app.onRunner(work))],
  ])('all succeed if they need a third connection too, with two %s at a time', async (_, second) => {
    const app = await startPoolApp();
    const nested = () => second(app)((manager) => app.audit(manager).then(() => outsideTransaction(app.audit)));
    await Promise.all(app.fill(app.call, () => Promise.all([nested(), nested()]), 30));
    expect(await app.countAudits()).toBe(120);
    expect(app.connections.most).toBe(13);
  });
});

it.each(['databaseTimeoutMs', 'connectTimeoutMS'])('a %s of one second leaves time for a loan', async (option) => {
  const app = await startPoolApp({ poolSize: 2, outbox: option === 'databaseTimeoutMs' ? { [option]: 1000 } : {} });
  const full = gate();
  const calls = app.fill(app.call, () => {
    if (option === 'connectTimeoutMS') app.pool.options.connectionTimeoutMillis = 1000;
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    return full.opened.then(() => outsideTransaction(app.audit));
  });
  onTestFinished(() => void vi.useRealTimers());
  await eventually(() => expect(vi.isFakeTimers()).toBe(true));
  full.open();
  await eventually(() => expect(app.pool.waitingCount).toBe(2));
  vi.advanceTimersByTime(500);
  await Promise.all(calls).finally(() => vi.useRealTimers());
  expect(await app.countAudits()).toBe(2);
});

describe('the reserve', () => {
  it('is asked at once while the pool stays blocked, and not after its queue has been empty', async () => {
    const app = await startPoolApp({ poolSize: 2 });
    // With a wait of one second for each statement, this would take longer than the test may.
    const auditOften = async () => {
      for (let count = 0; count < 100; count += 1) await outsideTransaction(app.audit);
    };
    let closed = 0;
    app.pool.on('remove', () => ++closed);
    await Promise.all(app.fill(app.call, auditOften));
    await eventually(() => expect(app.pool.waitingCount).toBe(0));
    // The connections that came second were kept.
    expect(closed).toBe(0);
    await eventually(() => expect(app.pool.idleCount).toBe(2));

    let checkOuts = 0;
    const waiting = gate();
    const calls = app.fill(app.call, async (manager, index) => {
      if (index > 0) return waiting.opened;
      app.pool.on('acquire', () => ++checkOuts);
      const audit = outsideTransaction(app.audit);
      await manager.query('select 1').finally(waiting.open);
      return audit;
    });
    await Promise.all(calls);
    await eventually(() => expect(app.pool.idleCount).toBe(2));
    expect(checkOuts).toBe(1);
  });

  it("serves the library's statements while the application's code hangs on borrowed connections", async () => {
    const app = await startPoolApp();
    const finished = gate();
    let hanging = 0;
    const hang = (depth: number): Promise<unknown> =>
      separateCall(app)(() => {
        hanging += 1;
        return depth === 0 ? finished.opened : hang(depth - 1);
      });
    const check = async () => {
      await eventually(() => expect(hanging).toBe(3));
      await app.database.query(OUTLAST_THE_WAIT);
      return { ...(await app.module.get(OutboxHealthService).check()), hanging };
    };
    const [report] = await Promise.all(
      app.fill(app.call, (_, index) => (index === 0 ? check().finally(finished.open) : hang(1))),
    );
    expect(report).toMatchObject({ status: 'up', hanging: 3 });
  });

  it("serves the library's statements if the application has replaced the driver's method since the startup", async () => {
    const app = await startPoolApp({ poolSize: 3 });
    const { driver } = app.dataSource;
    const obtain = Object.getPrototypeOf(driver).obtainMasterConnection;
    driver.obtainMasterConnection = async function () {
      await new Promise(setImmediate);
      return obtain.call(this);
    };
    const reports = await Promise.all(app.fill(app.call, () => app.module.get(OutboxHealthService).check()));
    expect(reports).toMatchObject(Array(3).fill({ status: 'up' }));
  });

  it('is asked again after the server has refused a connection', async () => {
    const database = await createMigratedDatabase();
    onTestFinished(() => database.drop());
    await database.query('create table audit ()');
    await withRestrictedRole(
      database,
      (role) => `alter role ${role} connection limit 2`,
      async (url) => {
        const app = await startPoolApp({ database, url, poolSize: 2 });
        const calls = Promise.all(app.fill(app.call, () => outsideTransaction(app.audit)));
        await eventually(() => expect(app.pool.waitingCount).toBe(2));
        await database.query(OUTLAST_THE_WAIT);
        await database.query(`alter role ${new URL(url).username} connection limit -1`);
        await calls.finally(app.close);
        expect(await app.countAudits()).toBe(2);
      },
    );
  });

  it('keeps its size when borrowed connections are lost', async () => {
    const app = await startPoolApp({ poolSize: 2 });
    const loseConnections = async () => {
      for (let count = 0; count < 5; count += 1) {
        const lost = app.onRunner((manager) => manager.query('select pg_terminate_backend(pg_backend_pid())'));
        await expect(lost).rejects.toThrow('terminat');
      }
      await outsideTransaction(app.audit);
    };
    await Promise.all(app.fill(app.call, loseConnections));
    expect(await app.countAudits()).toBe(2);
  });

  it('closes with the DataSource, also while its connections are lent', async () => {
    const app = await startPoolApp({ poolSize: 5 });
    const borrowed = gate();
    const hang = () =>
      separateCall(app)(() => {
        borrowed.open();
        return gate().opened;
      });
    void Promise.allSettled(app.fill(app.call, hang));
    await borrowed.opened;
    await app.dataSource.destroy();
    await app.database.query(OUTLAST_THE_WAIT);
    await eventually(() => expect(app.connections.open).toBe(0));
  });
});
