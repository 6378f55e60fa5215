import type { DestinationOptions, OutboxRootOptions } from 'nestjs-transactional-outbox';
import { HttpTransport, type HttpTransportOptions } from 'nestjs-transactional-outbox/http';
import { expect, onTestFinished } from 'vitest';
import { eventually } from '../../../support/eventually.js';
import { type OutboxApp, startOutboxApp, step } from '../../../support/outbox-app.js';
import { startOutboxQueue } from '../../../support/outbox-queue.js';
import { type AnswerRequest, startRecordingServer } from '../../../support/recording-server.js';

export const PATIENT = { timeoutMs: 40_000 };
export const LOOP = { dispatcher: { schedule: 'loop', pollIntervalMs: 50, shutdownGraceMs: 0 } };

export async function startReceiver(answer?: AnswerRequest) {
  const receiver = await startRecordingServer(answer);
  onTestFinished(() => receiver.close());
  return receiver;
}

/** A queue, and applications that dispatch it over HTTP. Everything ends with the test. */
export async function openSender() {
  const queue = await startOutboxQueue();
  const apps = new Set<OutboxApp>();
  const stop = async (app: OutboxApp) => {
    apps.delete(app);
    await app.close();
  };
  onTestFinished(async () => {
    await Promise.all([...apps].map(stop));
    await queue.close();
  });
  return {
    queue,
    stop,
    async start(
      http: HttpTransportOptions,
      destination: Partial<DestinationOptions> = {},
      outbox: OutboxRootOptions = {},
    ) {
      const transport = new HttpTransport({ ssrfGuard: false, requireInbox: false, ...http });
      const destinations = { memory: { transport, ...destination } };
      const app = await startOutboxApp({ database: queue.database, outbox: { destinations, ...outbox } });
      apps.add(app);
      return app;
    },
    /** Each event has an aggregate of its own, `<name>/<index>`. */
    emit: (name: string, count = 1) =>
      queue.emit(...Array.from({ length: count }, (_, index) => step(`${name}/${index}`, 1))),
    untilLeft: (ids: string[], state = {}) =>
      eventually(
        async () => expect(await queue.deliveries()).toMatchObject(ids.map((eventId) => ({ eventId, ...state }))),
        PATIENT,
      ),
    /** Moves every recorded time into the past. */
    async passTime(interval: string) {
      const shift = (...columns: string[]) =>
        columns.map((name) => `${name} = ${name} - interval '${interval}'`).join();
      const evidence = shift('resume_at', 'failing_since', 'failed_at', 'accepted_at', 'recovered_at');
      // A dispatcher may be running. Waiting for it while holding a lock could cause a deadlock.
      const statements = `lock table outbox_delivery in exclusive mode;
        lock table outbox_destination, outbox_destination_receiver in exclusive mode nowait;
        update outbox_destination set ${evidence};
        update outbox_destination_receiver set ${evidence};
        update outbox_delivery set ${shift('created_at', 'available_at', 'failed_at', 'redriven_at')}`;
      await eventually(() => queue.database.query(statements), PATIENT);
    },
  };
}
