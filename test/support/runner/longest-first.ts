import { relative, sep } from 'node:path';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { readDurations } from './durations.js';
import { ROOT } from './needs.js';

/**
 * Starts the files that took longest first, so that none of them runs alone at the end. Vitest's own record of the last run
 * does not survive an installation. A file without a recorded duration may be long, so it starts before the others.
 */
export class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const durations = readDurations();
    const secondsOf = ({ moduleId }: TestSpecification): number =>
      durations[relative(ROOT, moduleId).replaceAll(sep, '/')] ?? Number.MAX_VALUE;
    // Between the others, an isolated file would cost a worker the modules that it has loaded.
    const isolationOf = ({ project }: TestSpecification): number => Number(project.config.isolate);
    const sorted = await super.sort(files);
    return sorted.toSorted((one, other) => isolationOf(other) - isolationOf(one) || secondsOf(other) - secondsOf(one));
  }
}
