import { afterAll, beforeAll, describe, expect, it, onTestFailed, onTestFinished } from 'vitest';
import library from '../../../libs/outbox/package.json' with { type: 'json' };
import { mayLackRedisServer } from '../../support/redis-server.js';
import { IS_LONG_RUN } from '../../support/shipping-effects.js';
import { tallyAllPaths, tallyPath, violations } from './endurance-checker.js';
import { EVENTS_PER_WAVE } from './endurance-emitter.js';
import { FAULTS, injectFault } from './endurance-faults.js';
import { PATHS, PATIENT, type Path, WITHOUT_TRANSACTION } from './endurance-paths.js';
import { startReport } from './endurance-report.js';
import { type EnduranceSystem, startEnduranceSystem } from './endurance-system.js';

/** Enough for the waves that one round of faults emits. */
const MIN_EVENTS = 6000;
const EVENTS = Number(process.env.OUTBOX_TEST_EVENTS ?? (IS_LONG_RUN ? 1_200_000 : MIN_EVENTS));
const WAVES = EVENTS / EVENTS_PER_WAVE;
if (!Number.isInteger(WAVES) || EVENTS < MIN_EVENTS) {
  throw new Error(`Set OUTBOX_TEST_EVENTS to a multiple of ${EVENTS_PER_WAVE} that is at least ${MIN_EVENTS}.`);
}
const ROUNDS = Math.min(5, Math.ceil(EVENTS / 20_000));
/** How far the emitter may run ahead of the slowest path. */
const LEAD_WAVES = 20;
const PROGRESS_WAVES = 40;

describe.skipIf(mayLackRedisServer)(`endurance: ${EVENTS} ordered events`, { timeout: 600_000 + EVENTS * 7 }, () => {
  let system: EnduranceSystem;
  beforeAll(async () => {
    system = await startEnduranceSystem();
  }, PATIENT.timeout);
  afterAll(() => system?.close(), PATIENT.timeout);

  it('are applied as each path guarantees through repeated faults', async () => {
    const { databases, emitter, processes } = system;
    onTestFailed(() => processes.printLogs());
    const report = startReport(EVENTS);
    const progress = (activity: string) => {
      if (IS_LONG_RUN || EVENTS > MIN_EVENTS) report.progress(emitter.waves() * EVENTS_PER_WAVE, activity);
    };
    const emitUpTo = async (wave: number) => {
      while (emitter.waves() < wave) {
        await system.untilReached(emitter.waves() - LEAD_WAVES);
        await emitter.emitWave();
        if (emitter.waves() % PROGRESS_WAVES === 0) progress('emitting');
      }
    };

    const plan = Array.from({ length: ROUNDS }, () => FAULTS).flat();
    for (const [index, fault] of plan.entries()) {
      const waveOfLastFault = emitter.waves();
      await emitUpTo(Math.floor(((index + 1) * WAVES) / (plan.length + 1)));
      await system.untilReached(waveOfLastFault);
      progress(fault.name);
      await injectFault(system, fault);
    }
    await emitUpTo(WAVES);
    progress('draining');
    const published = await system.settle();

    const tallies = await tallyAllPaths(databases);
    report.result(tallies, {
      'Faults injected': `${plan.length}, ${ROUNDS} of each: ${FAULTS.map(({ name }) => name).join(', ')}`,
      'Published to Redis': published,
      Versions: `${library.name} ${library.version}, ${await system.versions()}`,
    });
    for (const tally of tallies) {
      expect(violations(tally), tally.path.name).toEqual({});
      expect(tally.committed, tally.path.name).toBe(EVENTS / PATHS.length);
      if (tally.path === WITHOUT_TRANSACTION) expect(tally.duplicated, 'calls were repeated').toBeGreaterThan(0);
    }
    expect(
      await databases.orders.query(`select count(sequence)::int as numbered, count(*) filter (where sequence is null)::int as unnumbered
        from outbox_event where type = 'order.step'`),
    ).toEqual([
      { numbered: Math.floor(WAVES / 2) * EVENTS_PER_WAVE, unnumbered: Math.ceil(WAVES / 2) * EVENTS_PER_WAVE },
    ]);
    expect(published, 'the inbox was given duplicates').toBeGreaterThan(EVENTS / PATHS.length);
    for (const [name, { query }] of Object.entries(databases)) {
      expect(await query('select last_error from outbox_delivery where status = 1'), `dead letters in ${name}`).toEqual(
        [],
      );
      expect(
        await query('select message_id, last_error from processed_events_failed'),
        `failed messages in ${name}`,
      ).toEqual([]);
    }
    expect(processes.exited(), 'processes that ended by themselves').toEqual([]);
  });

  describe('the checker', () => {
    const check = async (path: Path) => violations(await tallyPath(system.databases, path));

    /** Appends a copy of the path's oldest effect, with these SQL expressions in it, until the test ends. */
    async function plantCopy({ database, table }: Path, { eventId = 'event_id', key = 'idempotency_key' } = {}) {
      const { query } = system.databases[database];
      const [copy] = await query(
        `insert into ${table} (event_id, order_id, step, idempotency_key)
           select ${eventId}, order_id, step, ${key} from ${table} order by id limit 1 returning id`,
      );
      onTestFinished(async () => {
        await query(`delete from ${table} where id = $1`, [copy?.id]);
      });
    }

    it.each(PATHS.filter(({ guarantee }) => guarantee === 'once'))(
      'reports a planted copy of an old effect: $name',
      async (path) => {
        await plantCopy(path);
        expect(await check(path)).toEqual({ duplicated: 1, reordered: 1 });
      },
    );

    it('accepts a repeated call without a transaction only if it has the same idempotency key', async () => {
      await plantCopy(WITHOUT_TRANSACTION);
      expect(await check(WITHOUT_TRANSACTION)).toEqual({});
      await plantCopy(WITHOUT_TRANSACTION, { key: "'another key'" });
      expect(await check(WITHOUT_TRANSACTION)).toEqual({ wrongKeys: 1 });
    });

    it('reports a first call that is late, has no committed event and has the key of another', async () => {
      await plantCopy(WITHOUT_TRANSACTION, { eventId: "'another event'" });
      expect(await check(WITHOUT_TRANSACTION)).toEqual({ reordered: 1, unexpected: 1, wrongKeys: 1 });
    });

    // Last, because the loss stays.
    it('reports an event whose delivery is deleted as lost, on every path', async () => {
      await system.emitter.emitWithoutDelivery();
      await system.settle();
      for (const path of PATHS) expect(await check(path), path.name).toEqual({ lost: 1 });
    });
  });
});
