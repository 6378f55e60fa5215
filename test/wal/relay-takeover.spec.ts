import { setTimeout as wait } from 'node:timers/promises';
import { RelayService } from 'nestjs-transactional-outbox';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { ChildProgram } from '../support/child-process.js';
import { receivedIds, startDispatcherProcess } from '../support/dispatcher-process.js';
import { eventually } from '../support/eventually.js';
import { type OutboxApp, startOutboxApp, step } from '../support/outbox-app.js';
import { type RecordingServer, startRecordingServer } from '../support/recording-server.js';
import { closeWalApp, relayRow } from '../support/wal-app.js';

const READS = { RELAY: 'wal', LEASE_MS: 1000, RELAY_LEASE_MS: 3000, BATCH_SIZE: 20 } as const;
const AGGREGATES = ['a', 'b', 'c'];

/** Records which session advanced or released the lease, or queued an event, and who owned the lease at that time. */
const RECORD_WRITES = `create table relay_writes (writer text, owner text);
create function record_write() returns trigger language plpgsql as $$ begin
  insert into relay_writes select current_setting('application_name'), owner from outbox_delivery_relay;
  return new;
end $$;
create trigger record_write before update on outbox_delivery_relay
  for each row when (old.epoch = new.epoch) execute function record_write();
create trigger record_write after insert on outbox_delivery for each row execute function record_write()`;

describe('the process that reads the WAL', () => {
  let app: OutboxApp;
  let receiver: RecordingServer;
  /** Events that were committed. */
  let emitted = 0;
  let processes: ChildProgram[];
  /** The `application_name` of each process's sessions. */
  const sessionNames = new Map<ChildProgram, string>();
  beforeAll(async () => {
    app = await startOutboxApp();
    receiver = await startRecordingServer();
    processes = await Promise.all(['reader-1', 'reader-2', 'reader-3'].map(startReader));
    const relay = app.module.get(RelayService);
    const isRead = { relay: 'wal', slotState: 'active' };
    await eventually(async () => expect(await relay.status()).toMatchObject(isRead), { timeoutMs: 45_000 });
  });
  afterAll(async () => {
    await Promise.all(processes.map((process) => process.kill('SIGTERM')));
    await receiver.close();
    await closeWalApp(app);
  });

  async function startReader(name: string): Promise<ChildProgram> {
    const url = new URL(app.database.url);
    url.searchParams.set('application_name', name);
    const reader = await startDispatcherProcess({ ...app.database, url: url.href }, receiver, READS);
    sessionNames.set(reader, name);
    return reader;
  }

  /** The distinct owners of the lease at the times when this process wrote. */
  async function ownersDuringWritesOf(reader: ChildProgram): Promise<(string | null)[]> {
    const rows = await app.database.query<{ owner: string | null }>(
      'select distinct owner from relay_writes where writer = $1',
      [sessionNames.get(reader)],
    );
    return rows.map(({ owner }) => owner);
  }

  /** The one of the processes that reads. */
  async function theReader(): Promise<ChildProgram> {
    return eventually(
      async () => {
        const { owner, is_active: isActive } = await relayRow(app);
        const reader = processes.find(({ pid }) => owner?.endsWith(`:${pid}`));
        if (reader === undefined || !isActive) throw new Error(`${owner} reads`);
        return reader;
      },
      { timeoutMs: 25_000 },
    );
  }

  function emitAllTheTime(): { stop(): Promise<unknown> } {
    let isStopped = false;
    const emit = async (aggregate: string): Promise<void> => {
      while (!isStopped) {
        await app.dataSource.transaction((manager) => app.outbox.emit(manager, step(aggregate, 1)));
        emitted += 1;
        // An aggregate's events are delivered one at a time, so unpaced emits would build a long backlog.
        await wait(10);
      }
    };
    const emitters = Promise.all(AGGREGATES.map(emit));
    return {
      stop() {
        isStopped = true;
        return emitters;
      },
    };
  }

  /** Each arrived, those of an aggregate in their order, seen by the first arrival of each. */
  async function expectArrived(): Promise<void> {
    await eventually(async () => expect(new Set(receivedIds(receiver)).size).toBe(emitted), {
      timeoutMs: 30_000,
    });
    const place = new Map([...new Set(receivedIds(receiver))].map((id, index) => [id, index]));
    const rows = await app.database.query<{ id: string; aggregateid: string }>(
      'select id, aggregateid from outbox_event order by aggregateid, sequence',
    );
    for (const aggregate of AGGREGATES) {
      const places = rows.filter(({ aggregateid }) => aggregateid === aggregate).map(({ id }) => place.get(id) ?? -1);
      expect(places).toEqual(places.toSorted((one, other) => one - other));
    }
  }

  it('is replaced by another process when it is killed, and no event is lost or reordered', async () => {
    const doomed = await theReader();
    const emitters = emitAllTheTime();
    await eventually(() => expect(receivedIds(receiver).length).toBeGreaterThan(30));
    await doomed.kill('SIGKILL');
    processes = processes.filter((process) => process !== doomed);
    await theReader();
    await emitters.stop();
    await expectArrived();
  });

  it('loses its lease when it hangs, and writes nothing under the lost lease when it resumes', async () => {
    await app.database.query(RECORD_WRITES);
    const hung = await theReader();
    const before = receivedIds(receiver).length;
    const emitters = emitAllTheTime();
    await eventually(() => expect(receivedIds(receiver).length).toBeGreaterThan(before + 30));
    process.kill(hung.pid, 'SIGSTOP');
    await eventually(async () => expect(await theReader()).not.toBe(hung), { timeoutMs: 25_000 });
    process.kill(hung.pid, 'SIGCONT');
    await emitters.stop();
    await expectArrived();
    // It may take over again under a new epoch. Once it has exited, it has also tried to release the old one.
    await hung.kill('SIGTERM');
    expect(await ownersDuringWritesOf(hung)).toEqual([expect.stringMatching(`:${hung.pid}$`)]);
  });
});
