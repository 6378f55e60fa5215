import { expect, it } from 'vitest';
import { startChild } from '../support/child-process.js';
import { createTestDatabase } from '../support/database.js';

const PROGRAM = new URL('../processes/dist/node-test.js', import.meta.url);

it('the testing kit works with node:test alone', async () => {
  const database = await createTestDatabase();
  const child = startChild(PROGRAM, { env: { DATABASE: database.url } });
  const code = await child.exited;
  expect({ code, output: child.lines.join('\n') }).toMatchObject({
    code: 0,
    output: expect.stringMatching(
      /a payment emits an event[\s\S]*shipping receives the event of a payment[\s\S]*pass 2[\s\S]*fail 0/,
    ),
  });
  await database.drop();
});
