import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { HttpTransport } from 'nestjs-transactional-outbox/http';
import { expect, it, onTestFinished } from 'vitest';
import { isDead, prefixedHeaders, toCloudEventMessage } from '../../libs/outbox/src/formats/cloud-event-message.js';
import { closedAfterTest } from '../brokers/shared/server-harness.js';
import { SECRET, signature, startInboxApp } from '../core/inbox/inbox-app.js';
import { outgoingEvent, publishOne } from '../core/transport/transport-events.js';
import { ROOT } from '../docs/pages.js';
import { route } from '../http/routes/background/background-app.js';
import { LAST_RELEASE } from '../release/versions.js';
import { startChild } from '../support/child-process.js';

/** Returns the URL of the route. */
async function startReleasedConsumer(databaseUrl: string): Promise<string> {
  // Inside the repository, to find Nest and TypeORM.
  await mkdir(join(ROOT, '.tmp'), { recursive: true });
  const folder = await mkdtemp(join(ROOT, '.tmp/released-consumer-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const library = join(folder, 'library.mjs');
  await writeFile(library, gunzipSync(await readFile(join(ROOT, 'test/release', LAST_RELEASE, 'library.mjs.gz'))));
  const child = startChild(new URL('released-consumer.mjs', import.meta.url), {
    env: { LIBRARY: library, DATABASE: databaseUrl, SECRET },
  });
  onTestFinished(async () => void (await child.kill('SIGKILL')));
  await child.waitForLine(/^http:/);
  return `${child.lines.find((line) => line.startsWith('http:'))}/events`;
}

it('the last release accepts "sequenced" in both modes, and its records make the events duplicates here', async () => {
  const current = closedAfterTest(await startInboxApp({ controllers: [route('events', {})] }));
  const url = await startReleasedConsumer(current.database.url);
  const toReleased = closedAfterTest(new HttpTransport({ url, secret: SECRET, requireInbox: false }));
  const toCurrent = closedAfterTest(
    new HttpTransport({ url: `${current.url}/events`, secret: SECRET, requireInbox: false }),
  );
  for (const order of [{ isOrdered: true }, { isOrdered: false, sequence: 1n }]) {
    const [structured, binary] = [outgoingEvent(order), outgoingEvent(order)];
    expect(await publishOne(toReleased, structured)).toEqual({ kind: 'delivered' });

    const message = toCloudEventMessage(binary, '/orders');
    if (isDead(message)) throw new Error(message.error);
    expect(message.attributes.sequenced).toBe(String(order.isOrdered));
    const [{ id }, body] = [binary.envelope, message.body.toString()];
    const signed = { 'content-type': 'application/json', 'webhook-id': id, ...signature(id, body) };
    const headers = { ...prefixedHeaders(message, 'ce-'), ...signed };
    expect((await fetch(url, { method: 'POST', headers, body })).status).toBe(201);

    for (const event of [structured, binary]) {
      expect(await publishOne(toCurrent, event)).toEqual({ kind: 'delivered', duplicate: true });
    }
  }
});
