import { DeadLetterService } from 'nestjs-transactional-outbox';
import { clearOutbox, drain } from 'nestjs-transactional-outbox/testing';
import { DataSource, QueryRunnerProviderAlreadyReleasedError } from 'typeorm';
import { describe, expect, it } from 'vitest';
import { sell, useApplications } from './listener-app.js';
import { automatic, recordingListener } from './recording-listener.js';

const { start, logs } = useApplications();
const SETTING = 'idle_in_transaction_session_timeout';

/** Runs a listener that waits until PostgreSQL has ended its session, and then calls `finish`. Returns the stored error. */
async function errorAfter(ending: string, finish: (dataSource: DataSource) => unknown) {
  const listener = recordingListener('stock');
  const app = await start({ outbox: automatic({ maxAttempts: 1 }), providers: [listener.provider] });
  const dataSource = app.get(DataSource);
  listener.work = async () => {
    const { queryRunner } = dataSource.manager;
    await dataSource.query(ending).catch(() => undefined);
    await expect.poll(() => queryRunner?.isReleased).toBe(true);
    await finish(dataSource);
  };
  await sell(app);
  await drain(app, { timeoutMs: 60_000 });
  const [dead] = await app.get(DeadLetterService).list();
  await clearOutbox(app);
  await app.close();
  return dead?.error;
}

describe(`the dead letter and the log name ${SETTING}`, () => {
  const shortLimit = `set local ${SETTING} = '10ms'`;

  it('although the listener catches the error of TypeORM, unchanged', async () => {
    let caught: unknown;
    const error = await errorAfter(shortLimit, (dataSource) =>
      dataSource.query('select 1').catch((thrown) => {
        caught = thrown;
        throw thrown;
      }),
    );
    expect(error).toMatch(new RegExp(`already released.*exceeded ${SETTING}`));
    expect(logs).toContainEqual(expect.stringMatching(new RegExp(`^listener failed.*${SETTING}`)));
    expect(caught).toStrictEqual(new QueryRunnerProviderAlreadyReleasedError());
  });

  it('if the listener sends no further statement', async () => {
    expect(await errorAfter(shortLimit, () => undefined)).toContain(SETTING);
  });

  it('if the listener throws an error of its own', async () => {
    const error = await errorAfter(shortLimit, () => Promise.reject(Object.freeze(new Error('could not ship'))));
    expect(error).toMatch(new RegExp(`could not ship.*${SETTING}`));
  });
});

it('the dead letter names no timeout if the listener throws the error of an earlier timeout again', async () => {
  const constant = new Error('could not ship');
  const fail = () => Promise.reject(constant);
  expect(await errorAfter(`set local ${SETTING} = '10ms'`, fail)).toContain(SETTING);
  expect(await errorAfter('select pg_terminate_backend(pg_backend_pid())', fail)).not.toContain(SETTING);
});

it('the dead letter names no timeout if the session has ended for another reason', async () => {
  const error = await errorAfter('select pg_terminate_backend(pg_backend_pid())', (source) => source.query('select 1'));
  expect(error).toContain('already released');
  expect(error).not.toContain(SETTING);
});
