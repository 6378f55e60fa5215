/** A change that the user makes, because `init` cannot make it safely. */
export interface Step {
  /** A sentence that names the file. */
  readonly instruction: string;
  readonly code: string;
  /** The application does not start without it. */
  readonly isRequired: boolean;
}

export function stepsInWords(steps: readonly Step[]): string {
  return steps.map(({ instruction, code }, index) => `${index + 1}. ${instruction}\n\n${indent(code, 5)}`).join('\n\n');
}

export function indent(text: string, spaces: number): string {
  return text.replaceAll(/^(?=.)/gm, ' '.repeat(spaces));
}
