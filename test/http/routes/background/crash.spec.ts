import { describe, expect, it, onTestFinished } from 'vitest';
import { type ChildProgram, startChild } from '../../../support/child-process.js';
import { createMigratedDatabase } from '../../../support/database.js';
import { eventually } from '../../../support/eventually.js';
import { GITHUB_SECRET, githubRequest } from './background-app.js';

const PROGRAM = new URL('../../../processes/bundled/crash-background-route.js', import.meta.url);

describe('a background route whose process is killed', () => {
  it('applies the event once, despite one SIGKILL after the response and another in the handler', async () => {
    const database = await createMigratedDatabase();
    onTestFinished(() => database.drop());
    await database.query('create table effects (id text)');
    const start = (MODE: string): ChildProgram =>
      startChild(PROGRAM, { env: { DATABASE: database.url, GITHUB_SECRET, MODE } });
    const send = async (child: ChildProgram): Promise<number> => {
      const url = (await child.waitForLine(/^listens /)).slice('listens '.length);
      return (await fetch(`${url}/github`, await githubRequest({ id: 'the-event' }))).status;
    };

    const storing = start('store');
    expect(await send(storing)).toBe(201);
    await storing.kill('SIGKILL');

    const hanging = start('hang');
    await hanging.waitForLine(/^wrote the-event/);
    await hanging.kill('SIGKILL');
    expect(await database.query('select id from effects')).toEqual([]);

    const finishing = start('finish');
    expect(await send(finishing)).toBe(200);
    await eventually(async () => expect(await database.query('select from outbox_delivery')).toEqual([]));
    expect(await database.query('select id from effects')).toEqual([{ id: 'the-event' }]);
    await finishing.kill('SIGKILL');
  }, 60_000);
});
