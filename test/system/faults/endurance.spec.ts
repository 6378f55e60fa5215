import { afterAll, beforeAll, describe, expect, it, onTestFailed, vi } from 'vitest';
import { mayLackRedisServer } from '../../support/redis-server.js';
import { IS_LONG_RUN, reportFaultRun, tallyEffects } from '../../support/shipping-effects.js';
import { EVENTS_PER_WAVE, PATIENT, startEnduranceSystem } from './endurance-system.js';

const EVENTS = IS_LONG_RUN ? 1_000_000 : 5000;
const ROUNDS = IS_LONG_RUN ? 5 : 1;
/** How far the emitter may run ahead of the consumer, so that every fault meets both at work. */
const LEAD = IS_LONG_RUN ? 5000 : 500;

describe.skipIf(mayLackRedisServer)(
  `endurance: ${EVENTS} ordered events`,
  { timeout: (IS_LONG_RUN ? 120 : 10) * 60_000 },
  () => {
    let system: Awaited<ReturnType<typeof startEnduranceSystem>>;
    beforeAll(async () => {
      system = await startEnduranceSystem();
    }, PATIENT.timeout);
    afterAll(() => system.close());

    const tally = () => tallyEffects(system.orders, system.shipping);
    const check = (counts: object) =>
      expect(counts).toMatchObject({ lost: 0, appliedTwice: 0, outOfOrder: 0, failed: 0 });
    const untilApplied = (events: number) => vi.waitUntil(async () => (await system.progress()) >= events, PATIENT);

    it('are applied once and in order through repeated faults', async () => {
      onTestFailed(() => system.printLogs());
      const plan = Array.from({ length: ROUNDS }, () => Object.entries(system.faults)).flat();
      const spacing = EVENTS / (plan.length + 1);
      let waves = 0;
      const emitWave = () => system.emitWave(waves++);
      const emitUpTo = async (events: number) => {
        while (waves * EVENTS_PER_WAVE < events) {
          await untilApplied(waves * EVENTS_PER_WAVE - LEAD);
          await emitWave();
        }
      };
      for (const [index, [name, fault]] of plan.entries()) {
        await emitUpTo((index + 1) * spacing);
        if (IS_LONG_RUN) process.stdout.write(`after ${waves * EVENTS_PER_WAVE} events: ${name}\n`);
        await Promise.all([emitWave(), fault(emitWave)]);
      }
      await emitUpTo(EVENTS);
      const published = await system.settle();

      const counts = await tally();
      reportFaultRun('Redis Streams', `${ROUNDS} x ${Object.keys(system.faults).join(', ')}`, { ...counts, published });
      check(counts);
      expect(counts.committed).toBe(EVENTS);
      expect(await system.shipping.query('select count(*)::int from effects')).toEqual([{ count: EVENTS }]);
      expect(published, 'the inbox was given duplicates').toBeGreaterThan(EVENTS);
    });

    it('the check fails if an effect is removed on purpose', async () => {
      await system.emitWithoutDelivery();
      await system.settle();
      const counts = await tally();
      reportFaultRun('Redis Streams', 'planted loss', counts);
      expect(counts.lost).toBe(1);
      expect(() => check(counts)).toThrow();
    });

    it('the check reports an old effect that is repeated on purpose as duplicated and reordered', async () => {
      await system.shipping.query(
        'insert into effects (event_id, order_id, step) select event_id, order_id, step from effects order by id limit 1',
      );
      expect(await tally()).toMatchObject({ appliedTwice: 1, outOfOrder: 1 });
    });
  },
);
