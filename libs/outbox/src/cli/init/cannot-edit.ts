import { Failure } from '../cli-error.js';
import { type Step, stepsInWords } from './steps.js';

/** Source text that `init` does not understand. Nothing was written. */
export class CannotEdit extends Failure {
  /** @param steps everything that `init` would have done. */
  constructor(
    readonly reason: string,
    steps: readonly Step[] = [],
  ) {
    const manually = steps.length === 0 ? '' : ` Add the missing parts manually:\n\n${stepsInWords(steps)}`;
    super(`${reason}\nNothing was changed.${manually}`);
  }
}
