import {
  DestinationUnavailableError,
  InboxHealthService,
  InboxUnavailableError,
  RetryLaterError,
} from 'nestjs-transactional-outbox';
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { InboxShutdown } from '../../../libs/outbox/src/core/inbox/inbox-shutdown.js';
import { PostgresInboxStore } from '../../../libs/outbox/src/core/inbox/store/postgres-inbox-store.js';
import { closedAfterTest } from '../../brokers/shared/server-harness.js';
import { type BackgroundApp, GITHUB, route, startBackgroundApp } from '../../http/routes/background/background-app.js';
import { gate } from '../../support/gate.js';
import { type Answer, type InboxApp, orderPlaced, PLATFORMS, startInboxApp } from './inbox-app.js';

const ONE_EVENT = [503, '7', '7000'];
const EVERY_EVENT = [503, '7', null];
const INBOX = { waitMs: 50, retryAfterSeconds: 7 };

let work: () => unknown;
const events = route('events', {}, () => work());

beforeEach(() => {
  work = () => undefined;
});

function headersOf({ status, headers }: Answer): unknown[] {
  return [status, headers.get('retry-after'), headers.get('inbox-retry-after-ms')];
}

function raiseSql(sqlState: string): string {
  return `begin raise exception 'planted' using errcode = '${sqlState}'; end`;
}

describe.each(PLATFORMS)('a 503 response of the inbox on %s', (platform) => {
  let app: BackgroundApp;
  beforeAll(async () => {
    app = await startBackgroundApp({ platform, controllers: [events, route('github', GITHUB)], inbox: INBOX });
  });
  afterAll(() => app.close());

  it('asks the sender to defer only the event that is already being processed, by this replica or another', async () => {
    const replica = closedAfterTest(
      await startInboxApp({ platform, controllers: [events], inbox: INBOX, database: app.database }),
    );
    const [started, released] = [gate(), gate()];
    work = () => {
      started.open();
      return released.opened;
    };
    const message = orderPlaced();
    const first = app.deliver(message);
    await started.opened;

    const others = [await app.deliver(message), await replica.deliver(message)];
    const statuses = [app, replica].map((one) => one.app.get(InboxHealthService).check().status);
    released.open();
    await first;

    expect(others.map(headersOf)).toEqual([ONE_EVENT, ONE_EVENT]);
    expect(statuses).toEqual(['up', 'up']);
  });

  it.each([
    ['a serialization failure', '40001', ONE_EVENT],
    ['a deadlock', '40P01', ONE_EVENT],
    ['a lock timeout', '55P03', ONE_EVENT],
    ['a read-only database', '25006', EVERY_EVENT],
    ['a full disk', '53100', EVERY_EVENT],
  ])(
    'tells the sender whether %s defers one event or all events, both from a handler and from a background route',
    async (_, sqlState, expected) => {
      work = () => app.dataSource.query(`do $$ ${raiseSql(sqlState)} $$`);
      await app.database.query(
        `create function plant() returns trigger language plpgsql as $$ ${raiseSql(sqlState)} $$`,
      );
      onTestFinished(async () => void (await app.database.query('drop function plant cascade')));
      await app.database.query('create trigger plant before insert on outbox_event execute function plant()');

      const responses = [await app.deliver(orderPlaced()), await app.github()];

      expect(responses.map(headersOf)).toEqual([expected, expected]);
    },
  );

  it('defers only one event if its record is deleted during the duplicate check', async () => {
    const record = vi.spyOn(PostgresInboxStore.prototype, 'record');
    onTestFinished(() => record.mockRestore());
    record.mockResolvedValue({ isRecorded: false, earlier: undefined });

    expect(headersOf(await app.deliver(orderPlaced()))).toEqual(ONE_EVENT);
  });

  it.each([
    [new RetryLaterError('its predecessor is missing', 1500), [503, '2', '1500']],
    [new InboxUnavailableError('busy', 3), [503, '3', '3000']],
    [new DestinationUnavailableError('the carrier is down'), [503, '5', null]],
  ])('has the retry headers that correspond to %s', async (error, expected) => {
    work = () => Promise.reject(error);

    expect(headersOf(await app.deliver(orderPlaced()))).toEqual(expected);
  });

  it('defers every event if the raw body is not kept', async () => {
    const misconfigured = await startInboxApp({ platform, controllers: [events], inbox: INBOX, rawBody: false });

    expect(headersOf(await closedAfterTest(misconfigured).deliver(orderPlaced()))).toEqual(EVERY_EVENT);
  });
});

describe.each(PLATFORMS)('a replica on %s that is shutting down', (platform) => {
  async function startStopping(): Promise<InboxApp> {
    const app = closedAfterTest(await startInboxApp({ platform, controllers: [events], inbox: INBOX }));
    await app.app.get(InboxShutdown).stop();
    return app;
  }

  it('acknowledges the event of a running handler', async () => {
    const app = await startInboxApp({ platform, controllers: [events] });
    const stop = vi.spyOn(app.app.get(InboxShutdown), 'stop');
    const [started, finished] = [gate(), gate()];
    work = () => {
      started.open();
      return finished.opened;
    };

    const answer = app.deliver(orderPlaced(), { headers: { connection: 'close' } });
    await started.opened;
    const closed = app.close();
    await expect.poll(() => stop.mock.calls).not.toEqual([]);
    finished.open();
    expect((await answer).status).toBe(201);
    await closed;
  });

  it('does not pause the endpoint when its handler fails', async () => {
    const app = await startStopping();
    work = () => Promise.reject(new Error('the mail client is closed'));

    expect(headersOf(await app.deliver(orderPlaced()))).toEqual(ONE_EVENT);
  });

  it('does not pause the endpoint when its pool is closed', async () => {
    const app = await startStopping();
    await app.dataSource.destroy();

    expect(headersOf(await app.deliver(orderPlaced()))).toEqual(ONE_EVENT);
  });
});
