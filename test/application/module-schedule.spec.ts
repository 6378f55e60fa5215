import { randomUUID } from 'node:crypto';
import { type DynamicModule } from '@nestjs/common';
import { ScheduleModule, SchedulerRegistry } from '@nestjs/schedule';
import type { TestingModule } from '@nestjs/testing';
import { getDataSourceToken } from '@nestjs/typeorm';
import { type DispatcherOptions, OutboxDispatcher, OutboxModule, OutboxService } from 'nestjs-transactional-outbox';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { type ClaimWatch, watchClaims } from '../support/claim-watch.js';
import type { TestDatabase } from '../support/database.js';
import { ModuleHarness, outboxOptions } from '../support/module-harness.js';
import { noted } from '../support/outbox-app.js';

const LEDGER = getDataSourceToken('ledger');

describe('the schedule of the dispatcher', () => {
  const harness = new ModuleHarness();
  let database: TestDatabase;
  let transport: MemoryTransport;
  let watch: ClaimWatch;
  beforeEach(async () => {
    transport = new MemoryTransport();
    database = await harness.database();
    watch = watchClaims();
  });
  afterEach(async () => {
    await harness.end();
    watch.stop();
  });

  const start = async (dispatcher: DispatcherOptions, imports: DynamicModule[] = []): Promise<TestingModule> =>
    harness.start({
      imports: [
        ...imports,
        await harness.typeOrm(database),
        OutboxModule.forRoot(outboxOptions(transport, { dispatcher: { wakeUp: false, ...dispatcher } })),
      ],
    });
  const emit = (module: TestingModule): Promise<string[]> => {
    const outbox = module.get(OutboxService);
    return outbox.transaction(() => outbox.emit(noted(randomUUID())));
  };
  /** Written outside this application, so no wake-up is sent. */
  const emitElsewhere = async (): Promise<void> => {
    const elsewhere = await harness.start({
      imports: [
        await harness.typeOrm(database),
        OutboxModule.forRoot(outboxOptions(new MemoryTransport(), { dispatcher: { enabled: false, wakeUp: false } })),
      ],
    });
    await emit(elsewhere);
  };

  it('without ScheduleModule, the loop polls and delivers events that were emitted elsewhere', async () => {
    await start({ schedule: 'loop', pollIntervalMs: 20 });
    await emitElsewhere();
    expect(await transport.waitForCount(1, 10_000)).toHaveLength(1);
  });

  it('with ScheduleModule, the loop is registered as "outbox-dispatcher" until the dispatcher stops', async () => {
    const module = await start({ schedule: 'loop', pollIntervalMs: 20 }, [ScheduleModule.forRoot()]);
    const registry = module.get(SchedulerRegistry);
    expect(registry.getIntervals()).toEqual(['outbox-dispatcher']);
    await emitElsewhere();
    await transport.waitForCount(1, 10_000);
    await module.get(OutboxDispatcher).onModuleDestroy();
    expect(registry.getIntervals()).toEqual([]);
  });

  it('removing the loop from SchedulerRegistry stops polling, and the application still shuts down', async () => {
    const module = await start({ schedule: 'loop', pollIntervalMs: 20 }, [ScheduleModule.forRoot()]);
    await expect.poll(() => watch.polls).toBeGreaterThan(2);
    module.get(SchedulerRegistry).deleteInterval('outbox-dispatcher');
    await watch.quiet();
    await emitElsewhere();
    const [found] = await database.query('select attempts from outbox_delivery');
    expect(found).toEqual({ attempts: 0 });
    await module.close();
  });

  it('a cron schedule drains the queue on each tick, and is registered as "outbox-dispatcher"', async () => {
    const module = await start({ schedule: '* * * * * *' }, [ScheduleModule.forRoot()]);
    const registry = module.get(SchedulerRegistry);
    expect([...registry.getCronJobs().keys()]).toEqual(['outbox-dispatcher']);
    await emit(module);
    await transport.waitForCount(1, 10_000);
    await module.get(OutboxDispatcher).onModuleDestroy();
    expect([...registry.getCronJobs().keys()]).toEqual([]);
  });

  it('a cron schedule also drains the queue without ScheduleModule', async () => {
    const module = await start({ schedule: '* * * * * *' });
    await emit(module);
    expect(await transport.waitForCount(1, 10_000)).toHaveLength(1);
  });

  it.each([['every second'], ['61 * * * * *'], ['']])(
    'the invalid cron expression "%s" is rejected at startup',
    async (schedule) => {
      const started = start({ schedule }, [ScheduleModule.forRoot()]);
      await expect(started).rejects.toMatchObject({ code: 'OUTBOX_CONFIGURATION' });
      await expect(started).rejects.toThrow(`"dispatcher.schedule" is "${schedule}", which is not a cron expression`);
    },
  );

  it('two outboxes are registered under different names', async () => {
    const ledger = await harness.database();
    const options = { dispatcher: { schedule: 'loop' } } as const;
    const module = await harness.start({
      imports: [
        ScheduleModule.forRoot(),
        await harness.typeOrm(database),
        await harness.typeOrm(ledger, { name: 'ledger' }),
        OutboxModule.forRoot(outboxOptions(transport, options)),
        OutboxModule.forRoot({ dataSource: LEDGER, ...outboxOptions(transport, options) }),
      ],
    });
    expect(module.get(SchedulerRegistry).getIntervals().toSorted()).toEqual([
      'outbox-dispatcher',
      'outbox-dispatcher:ledgerDataSource',
    ]);
  });

  it('without a schedule, nothing is claimed until the application requests a dispatch', async () => {
    const module = await start({ schedule: false }, [ScheduleModule.forRoot()]);
    expect(module.get(SchedulerRegistry).getIntervals()).toEqual([]);
    // Time enough for a loop, which would have been woken by each of them.
    for (let count = 0; count < 20; count += 1) await emit(module);
    expect(watch.claims).toBe(0);
    expect(await module.get(OutboxDispatcher).dispatchOnce()).toMatchObject({ delivered: 20 });
  });
});
