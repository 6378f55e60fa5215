import { BaseSequencer, type TestSpecification } from 'vitest/node';

/**
 * The files that take longest, longest first. Begun last, one of them would run alone while the other workers have nothing
 * left to do; vitest's own memory of the last run does not survive an installation.
 */
const LONGEST = [
  'test/compat/',
  'test/faults/kafka-under-load.spec.ts',
  'test/faults/endurance.spec.ts',
  'test/e2e/bench.spec.ts',
  'test/transaction-model/transaction-model.spec.ts',
  'test/faults/crashing-message.spec.ts',
  'test/e2e/demo.spec.ts',
  'test/e2e/golevelup.spec.ts',
  'test/chaos/listener-swallowed.spec.ts',
  'test/e2e/apps-start.spec.ts',
  'test/support/closing-line-reporter.spec.ts',
  'test/chaos/outage-server.spec.ts',
  'test/dashboard/dashboard-browser.spec.ts',
  'test/e2e/over-brokers/',
  'test/faults/',
  'test/chaos/',
  'test/dispatch/dispatch-shutdown.spec.ts',
  'test/replay/operations-replay.spec.ts',
  'test/wake-up/wake-up-listener.spec.ts',
  'test/migrations/schema-names.spec.ts',
  'test/cli/',
  'test/dispatch/dispatch-lease.spec.ts',
  'test/application/module-data-sources.spec.ts',
  'test/dispatch/dispatch-renewal.spec.ts',
  'test/retention/',
  'test/partitions/',
  'test/wake-up/',
] as const;

/** Begins with what stands in the list, then the rest as vitest has it: the largest files first. */
export class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files);
    return sorted.toSorted((one, other) => rank(one) - rank(other));
  }
}

function rank({ moduleId, project }: TestSpecification): number {
  if (project.config.isolate) return -1; // between the others it would cost a worker the modules that it has loaded
  const place = LONGEST.findIndex((path) => moduleId.includes(`/${path}`));
  return place === -1 ? LONGEST.length : place;
}
