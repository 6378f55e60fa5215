import { expect, it } from 'vitest';
import { startChild } from '../support/child-process.js';
import { createTestDatabase } from '../support/database.js';

const PROGRAM = new URL('../processes/dist/node-test.js', import.meta.url);

it('the kit needs no test runner but Node’s own', async () => {
  const database = await createTestDatabase();
  const child = startChild(PROGRAM, { env: { DATABASE: database.url } });
  const code = await child.exited;
  expect({ code, output: child.lines.join('\n') }).toMatchObject({
    code: 0,
    output: expect.stringMatching(/a payment says so[\s\S]*shipping hears of a payment[\s\S]*pass 2[\s\S]*fail 0/),
  });
  await database.drop();
});
