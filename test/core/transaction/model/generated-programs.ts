import { isDeepStrictEqual } from 'node:util';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { checkPrograms } from './check-programs.js';
import { comparedPrograms } from './compared/arbitraries.js';
import { differencesOf } from './compared/differences.js';
import { printCompared } from './compared/program.js';
import { anyPrograms, plainPrograms } from './generator/arbitraries.js';
import { Coverage } from './oracle/coverage.js';
import { judge } from './oracle/rules.js';
import { print } from './printer.js';
import type { Trace } from './trace.js';
import { compileWorker, WorkerProcess } from './worker-process.js';

const IS_LONG = process.env.OUTBOX_TEST_FAULTS === 'long';
const PROGRAMS = Number(process.env.OUTBOX_TEST_PROGRAMS ?? (IS_LONG ? 20_000 : 500));
const PLAIN_PROGRAMS = Math.ceil(PROGRAMS / 4);
const COMPARED_PROGRAMS = Math.ceil(PROGRAMS / 6);
export const TIMEOUT_MS = 180_000 + PROGRAMS * 200;

/** Far below the usual shares, because the speed of the machine decides some races. */
const MIN_SHARE = 0.02;

/** @param project the folder from which the programs import TypeORM. */
export function testGeneratedPrograms(project: string, install?: () => Promise<void>): void {
  let withLibrary: WorkerProcess;
  let withSkippingClock: WorkerProcess;
  let withoutLibrary: WorkerProcess;

  beforeAll(async () => {
    await install?.();
    const entry = await compileWorker(project);
    withLibrary = new WorkerProcess(entry, 'with-library');
    withSkippingClock = new WorkerProcess(entry, 'with-skipping-clock');
    withoutLibrary = new WorkerProcess(entry, 'without-library');
  }, 900_000);

  afterAll(() => Promise.all([withLibrary?.stop(), withSkippingClock?.stop(), withoutLibrary?.stop()]));

  it.each(['timer chain', 'long-lived timers'] as const)(
    'plain TypeORM code retains no ended transaction, with or without the library: %s',
    async (scenario) => {
      const [without, loaded] = await Promise.all([
        withoutLibrary.countRetained(scenario),
        withLibrary.countRetained(scenario),
      ]);
      expect({ without, loaded }).toEqual({ without: 0, loaded: 0 });
    },
  );

  it('a program that never calls the library has the same results with and without it', async () => {
    let storing = 0;
    let rejecting = 0;
    await checkPrograms(plainPrograms(), PLAIN_PROGRAMS, async (program) => {
      const [expected, actual] = await Promise.all([withoutLibrary.run(program), withLibrary.run(program)]);
      if (expected.stored.rows.length > 0) storing += 1;
      if (Object.values(expected.spans).some(({ error }) => error !== undefined)) rejecting += 1;
      if (isDeepStrictEqual(resultsOf(actual), resultsOf(expected))) return undefined;
      return [
        '// Without the library',
        print(program, expected),
        '// With the library',
        print(program, actual),
        ...actual.incidents,
      ].join('\n');
    });

    expect(storing / PLAIN_PROGRAMS).toBeGreaterThan(0.25);
    expect(rejecting / PLAIN_PROGRAMS).toBeGreaterThan(0.25);
  });

  it('a decorated method has the result that it has in plain TypeORM, unless a documented difference rejects it', async () => {
    let committed = 0;
    await checkPrograms(comparedPrograms(), COMPARED_PROGRAMS, async (program) => {
      const [plain, decorated] = await Promise.all([
        withoutLibrary.runCompared(program),
        withSkippingClock.runCompared(program),
      ]);
      if (decorated.error === undefined) committed += 1;
      const differences = differencesOf(program, plain, decorated);
      if (differences.length === 0) return undefined;
      const outcomes = [`// plain: ${JSON.stringify(plain)}`, `// decorated: ${JSON.stringify(decorated)}`];
      return [printCompared(program), ...outcomes, ...differences].join('\n');
    });

    expect(committed / COMPARED_PROGRAMS).toBeGreaterThan(0.25);
  });

  it('every program keeps the rules of transactions', async () => {
    const coverage = new Coverage();
    await checkPrograms(anyPrograms(), PROGRAMS, async (program) => {
      const trace = await withLibrary.run(program);
      coverage.add(program, trace);
      const violations = judge(program, trace).map(({ rule, detail }) => `Violated: ${rule} (${detail})`);
      return violations.length === 0 ? undefined : [print(program, trace), ...violations].join('\n');
    });

    for (const [situation, share] of coverage.shares()) expect(share, situation).toBeGreaterThan(MIN_SHARE);
  });
}

/** Everything but the order of events. */
function resultsOf({ spans, stored, incidents }: Trace): unknown {
  const outcomes = Object.entries(spans).map(([id, { error, seen }]) => ({ id, error, seen }));
  return { outcomes, stored, incidents };
}
