import { Failure } from '../terminal.js';

export interface Setup {
  /** Manual instructions for this part of the setup, shown if `init` writes no file. */
  readonly manually: readonly Step[];
  /**
   * Edits the sources, and returns the steps that remain.
   *
   * @throws CannotEdit
   */
  edit(): readonly Step[];
}

/** A change that the user makes, because `init` cannot make it safely. */
export interface Step {
  /** A sentence that names the file. */
  readonly instruction: string;
  readonly code: string;
  /** Whether the application fails to start without this step. */
  readonly isRequired: boolean;
}

export function formatSteps(steps: readonly Step[]): string {
  return steps.map(({ instruction, code }, index) => `${index + 1}. ${instruction}\n\n${indent(code, 5)}`).join('\n\n');
}

export function indent(text: string, spaces: number): string {
  return text.replaceAll(/^(?=.)/gm, ' '.repeat(spaces));
}

/** Source text that `init` does not understand. Nothing was written. */
export class CannotEdit extends Failure {
  /** @param steps everything that `init` would have done. */
  constructor(
    readonly reason: string,
    steps: readonly Step[] = [],
  ) {
    const manually = steps.length === 0 ? '' : ` Add the missing parts manually:\n\n${formatSteps(steps)}`;
    super(`${reason}\nNothing was changed.${manually}`);
  }
}
