import { expect, it, onTestFinished } from 'vitest';
import { DispatcherPool } from '../../../libs/outbox/src/core/database/dispatcher-pool.js';
import { startOutboxApp } from '../../support/outbox-app.js';

it('a dispatcher statement runs without JIT compilation behind a pooler, and leaves the session unchanged', async () => {
  const app = await startOutboxApp();
  const pool = new DispatcherPool(app.dataSource, { size: 1, preparesStatements: false, onIdleError: () => undefined });
  onTestFinished(() => pool.close().then(app.close));
  await pool.query('set jit = on', []);
  expect(await pool.execute([{ statement: { name: 'jit', text: 'show jit' }, values: [] }])).toMatchObject([
    { rows: [['off']] },
  ]);
  expect((await pool.query('show jit', [])).rows).toEqual([{ jit: 'on' }]);
});
