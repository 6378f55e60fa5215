import { HttpTransport } from 'nestjs-transactional-outbox/http';
import { afterAll, beforeAll, describe } from 'vitest';
import type { HeldEvent } from '../../../libs/outbox/src/testing/transport-contract/index.js';
import { itKeepsTheContract, throughSilenceableProxy } from '../../core/transport/contract.js';
import { Arrivals, structuredEvent } from '../../core/transport/held-events.js';
import { type RecordingServer, startRecordingServer } from '../../support/recording-server.js';

const NOWHERE = 'http://127.0.0.1:1/events';

describe('HttpTransport', () => {
  const arrivals = new Arrivals<HeldEvent>();
  let server: RecordingServer;
  beforeAll(async () => {
    server = await startRecordingServer(({ body }) => {
      const event = structuredEvent(body.toString());
      if (event.type === 'refused') return { status: 422 };
      arrivals.add(event);
      return { status: 204 };
    });
  });
  afterAll(() => server.close());

  itKeepsTheContract(
    {
      open: () =>
        new HttpTransport({ url: server === undefined ? NOWHERE : `${server.url}/events`, requireInbox: false }),
      openUnreachable: () => new HttpTransport({ url: NOWHERE, requireInbox: false }),
      openRouted: (route) =>
        new HttpTransport({ url: (event) => route(event, server.url), ssrfGuard: { allow: ['127.0.0.1'] } }),
      withSilenceable: throughSilenceableProxy(
        () => server.url,
        (url) => new HttpTransport({ url, connections: 1, requireInbox: false }),
      ),
      spoil: (event) => ({ ...event, envelope: { ...event.envelope, type: 'refused' } }),
    },
    (count) => arrivals.take(count),
  );
});
