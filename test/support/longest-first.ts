import { BaseSequencer, type TestSpecification } from 'vitest/node';

/**
 * The files that take longest, longest first. Begun last, one of them would run alone while the other workers have nothing
 * left to do; vitest's own memory of the last run does not survive an installation.
 */
const LONGEST = [
  'test/faults/kafka-under-load.spec.ts',
  'test/compat/',
  'test/e2e/bench.spec.ts',
  'test/e2e/demo.spec.ts',
  'test/e2e/golevelup.spec.ts',
  'test/chaos/listener-swallowed.spec.ts',
  'test/e2e/apps-start.spec.ts',
  'test/support/closing-line-reporter.spec.ts',
  'test/chaos/outage-server.spec.ts',
  'test/dashboard/dashboard-browser.spec.ts',
  'test/e2e/over-brokers/',
  'test/chaos/',
  'test/conformance/dispatch-shutdown.spec.ts',
  'test/conformance/operations-replay.spec.ts',
  'test/conformance/wake-up-listener.spec.ts',
  'test/conformance/schema-names.spec.ts',
  'test/cli/',
  'test/conformance/dispatch-lease.spec.ts',
  'test/conformance/module-data-sources.spec.ts',
  'test/conformance/dispatch-renewal.spec.ts',
  'test/conformance/retention-',
  'test/conformance/wake-up-',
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
