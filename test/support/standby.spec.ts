import { expect, it, onTestFinished } from 'vitest';
import { startReplicatedServer } from './standby.js';

it('a standby follows its primary, lags while replay is paused, and accepts writes after a promotion', async () => {
  const server = await startReplicatedServer();
  onTestFinished(() => server.stop());
  const { primary, standby } = await server.createDatabase();
  await primary.query('create table steps as select 1 as step');
  await server.catchUp();
  await expect(standby.query('insert into steps values (0)')).rejects.toMatchObject({ code: '25006' });

  await server.pauseReplay();
  await primary.query('insert into steps values (2)');
  expect(await standby.query('table steps')).toHaveLength(1);
  await server.resumeReplay();
  await server.catchUp();
  expect(await standby.query('table steps')).toHaveLength(2);

  await server.stopPrimary();
  await server.promote();
  await standby.query('insert into steps values (3)');
  expect(await standby.query('table steps')).toHaveLength(3);
}, 90_000);
