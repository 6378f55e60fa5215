import type { Step } from './steps.js';

/** One part of what `init` does, in two forms. */
export interface Setup {
  /** The whole part as steps, for when no file is written. */
  readonly manually: readonly Step[];
  /**
   * Edits the sources, and returns the steps that remain.
   *
   * @throws CannotEdit
   */
  edit(): readonly Step[];
}
