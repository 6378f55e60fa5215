import { randomUUID } from 'node:crypto';
import { enableInboxRoutes } from 'nestjs-transactional-outbox';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { Telemetry } from '../../../support/telemetry.js';
import { type BackgroundApp, GITHUB, outcomeOf, route, startBackgroundApp } from './background-app.js';

describe("the span of a background route's handler", () => {
  const telemetry = new Telemetry();
  const tracesOf = (name: string) => telemetry.spans(name).map((span) => span.spanContext().traceId);
  let app: BackgroundApp;

  beforeAll(async () => {
    telemetry.start();
    app = await startBackgroundApp({
      controllers: [route('github', GITHUB)],
      prepare(application) {
        application.use((_request: unknown, _response: unknown, next: () => void) => {
          void telemetry.within('request', async () => next());
        });
        enableInboxRoutes(application);
      },
    });
  });
  beforeEach(() => telemetry.forgetSpans());
  afterAll(async () => {
    await app.close();
    await telemetry.stop();
  });

  it('continues the trace of its own request', async () => {
    await Promise.all([app.github(), app.github(), app.github()]);
    await app.drain();
    expect(tracesOf('process').toSorted()).toEqual(tracesOf('request').toSorted());
  });

  it('stays in the first trace when a duplicate arrives in another', async () => {
    const id = randomUUID();
    expect([await app.github({ id }), await app.github({ id })].map(outcomeOf)).toEqual([201, 'duplicate']);
    await app.drain();
    expect(tracesOf('process')).toEqual(tracesOf('request').slice(0, 1));
  });

  it('links to the request if the event is old', async () => {
    await app.github();
    for (const table of ['outbox_event', 'outbox_delivery']) {
      await app.database.query(`update ${table} set created_at = created_at - interval '1 hour'`);
    }
    await app.drain();
    expect(tracesOf('process')).not.toEqual(tracesOf('request'));
    expect(telemetry.span('process').links.map(({ context }) => context.traceId)).toEqual(tracesOf('request'));
  });
});
