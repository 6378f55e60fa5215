import { hash } from 'node:crypto';

/** Stands for the ids that a dialog has counted. The change sends it back, and is refused if it would select others. */
export interface Confirmation {
  readonly count: number;
  readonly digest: string;
}

export function confirmationOf(ids: readonly string[]): Confirmation {
  return { count: ids.length, digest: hash('sha256', ids.toSorted().join(), 'hex') };
}
