import { afterAll, beforeAll, expect, it } from 'vitest';
import { BenchServer } from '../src/measure/bench-server.js';
import { measureQueries } from '../src/sizing/database-cost.js';
import { SIZES } from '../src/sizing/payloads.js';

let server: BenchServer;
beforeAll(async () => {
  server = await BenchServer.start();
}, 120_000);
afterAll(() => server.stop());

it('the sizing benchmark counts BEGIN, the finalize, the next claim and COMMIT for each batch', {
  timeout: 120_000,
}, async () => {
  expect(await measureQueries(server, SIZES[0], 10)).toBeCloseTo(4, 0);
});
