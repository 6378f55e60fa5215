import { BaseSequencer, type TestSpecification } from 'vitest/node';

/**
 * The files that take longest, longest first. Begun last, one of them would run alone while the other workers have nothing
 * left to do; vitest's own memory of the last run does not survive an installation.
 */
const LONGEST = [
  'test/package/compat/',
  'test/package/grown/',
  'test/package/sign-up/',
  'test/system/faults/kafka-under-load.spec.ts',
  'test/system/faults/endurance.spec.ts',
  'test/system/e2e/bench.spec.ts',
  'test/core/transaction/model/transaction-model.spec.ts',
  'test/core/transaction/differential/',
  'test/system/faults/crashing-message.spec.ts',
  'test/package/bundling/application.spec.ts',
  'test/system/e2e/demo.spec.ts',
  'test/system/e2e/golevelup.spec.ts',
  'test/system/chaos/listener-swallowed.spec.ts',
  'test/system/e2e/apps-start.spec.ts',
  'test/support/closing-line-reporter.spec.ts',
  'test/system/chaos/outage-server.spec.ts',
  'test/dashboard/dashboard-browser.spec.ts',
  'test/system/e2e/over-brokers/',
  'test/system/faults/',
  'test/system/chaos/',
  'test/release/rolling-upgrade/',
  'test/core/dispatch/dispatch-shutdown.spec.ts',
  'test/operations/replay/operations-replay.spec.ts',
  'test/core/dispatch/wake-up/wake-up-listener.spec.ts',
  'test/core/schema/schema-names.spec.ts',
  'test/cli/',
  'test/core/dispatch/dispatch-lease.spec.ts',
  'test/application/module-data-sources.spec.ts',
  'test/operations/retention/',
  'test/operations/partitions/',
  'test/core/dispatch/wake-up/',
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
