import { randomUUID } from 'node:crypto';
import { PgInstrumentation } from '@opentelemetry/instrumentation-pg';
import { BasicTracerProvider } from '@opentelemetry/sdk-trace-base';
import { TransactionNotCommittedError } from 'nestjs-transactional-outbox';
import pg from 'pg';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { noted, type OutboxApp, startOutboxApp } from '../support/outbox-app.js';

describe.each([
  { addSqlCommenterCommentToQueries: true, preparedStatements: true },
  { addSqlCommenterCommentToQueries: true, preparedStatements: false },
  { enableTraceContextPropagation: true, preparedStatements: true },
])("with OpenTelemetry's pg instrumentation and %j", ({ preparedStatements, ...config }) => {
  const instrumentation = new PgInstrumentation({ ...config, enabled: false });
  // pg is loaded already, so the instrumentation's require hook would not see it.
  const [patches] = instrumentation.getModuleDefinitions();
  let app: OutboxApp;

  beforeAll(async () => {
    instrumentation.setTracerProvider(new BasicTracerProvider());
    patches?.patch?.(pg);
    app = await startOutboxApp({ outbox: { preparedStatements }, poolSize: 1 });
  });
  afterEach(() => app.dispatcher.drain());
  afterAll(async () => {
    patches?.unpatch?.(pg);
    await app.close();
  });

  it('statements are instrumented', async () => {
    const [{ traced }] = await app.dataSource.query(
      "select current_query() || current_setting('application_name') as traced",
    );
    expect(traced).toMatch(/00-[0-9a-f]{32}-/);
  });

  it('emit() and @EmitsEvent store events that are delivered', async () => {
    await app.outbox.transaction(() => app.outbox.emit(noted(randomUUID())));
    // From the second call of a connection on, the statement can be prepared.
    for (const amountCents of [1, 2]) await app.service.place({ id: randomUUID(), amountCents });
    expect(await app.dispatcher.drain()).toMatchObject({ delivered: 3 });
  });

  it('cancel() removes a scheduled event', async () => {
    const cancelKey = randomUUID();
    await app.outbox.transaction(() => app.outbox.emit(noted(randomUUID()), { delayMs: 60_000, cancelKey }));
    await app.outbox.transaction(() => app.outbox.cancel({ key: cancelKey }));
    expect(await app.database.query('select from outbox_event_scheduled')).toEqual([]);
  });

  it('an emit after a failed statement is rejected', async () => {
    const call = app.outbox.transaction(async (manager) => {
      await manager.query('select 1 / 0').catch(() => undefined);
      await app.outbox.emit(noted(randomUUID()));
    });
    await expect(call).rejects.toThrow(TransactionNotCommittedError);
  });
});
