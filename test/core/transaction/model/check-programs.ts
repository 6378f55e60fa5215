import fc from 'fast-check';

const SEED = Number(process.env.OUTBOX_TEST_SEED ?? 1);

/** A program that fails by a race may pass once, so the shrinker tries each candidate several times. */
const ATTEMPTS_WHILE_SHRINKING = 3;
/** A hang takes long to detect. After this time, the smallest program so far is reported. */
const SHRINK_LIMIT_MS = 60_000;

/** @param findFault runs the program, and returns a report if it fails. */
export async function checkPrograms<Program>(
  programs: fc.Arbitrary<Program>,
  count: number,
  findFault: (program: Program) => Promise<string | undefined>,
): Promise<void> {
  let report: string | undefined;
  let shrinkUntil = Number.POSITIVE_INFINITY;

  const passes = async (program: Program): Promise<boolean> => {
    const attempts = report === undefined ? 1 : ATTEMPTS_WHILE_SHRINKING;
    for (let attempt = 0; attempt < attempts && performance.now() < shrinkUntil; attempt += 1) {
      const fault = await findFault(program);
      if (fault === undefined) continue;
      report = fault;
      shrinkUntil = Math.min(shrinkUntil, performance.now() + SHRINK_LIMIT_MS);
      return false;
    }
    return true;
  };

  const result = await fc.check(fc.asyncProperty(programs, passes), { seed: SEED, numRuns: count });
  if (!result.failed) return;
  if (report === undefined) throw result.errorInstance;
  throw new Error(`Program ${result.numRuns} of OUTBOX_TEST_SEED=${SEED} failed. Shrunk:\n\n${report}\n`);
}
