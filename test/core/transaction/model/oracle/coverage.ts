import type { Program } from '../program.js';
import type { Trace } from '../trace.js';
import { callbackEnd, hasFailed, type Operation, operationsOf, overlap } from './operation.js';
import { partsStored, startsAfterRollback } from './rules.js';

interface Run {
  readonly all: readonly Operation[];
  readonly isStored: boolean;
}

const isInCall = ({ owners }: Operation) => owners[0]?.isCall === true;

/** The situations that the rules are about. A run that reaches none of them proves nothing. */
const SITUATIONS = {
  'a call commits a row': (operation, { isStored }) =>
    operation.step.kind === 'write' && isInCall(operation) && isStored,

  'an emit is stored': ({ step }, { isStored }) => step.kind === 'emit' && isStored,

  'a write that resolved is rolled back': (operation, { isStored }) =>
    operation.step.kind === 'write' && isInCall(operation) && !hasFailed(operation) && !isStored,

  'work starts after a rollback': startsAfterRollback,

  'late work is stored after the commit': (operation, { isStored }) =>
    isInCall(operation) && isStored && operation.owners.every((scope) => scope.span.end < operation.span.start),

  'work is in progress when its callback ends': (operation) =>
    operation.owners.some(
      (scope) => scope.isCall && operation.span.start < callbackEnd(scope) && callbackEnd(scope) < operation.span.end,
    ),

  'a joined call fails and the rest commits': (operation) =>
    operation.isCall && hasFailed(operation) && operation.owners.length > 0 && !operation.owners.some(hasFailed),

  'two calls of one transaction are concurrent': (operation, { all }) =>
    operation.isCall &&
    operation.owners.length > 0 &&
    all.some(
      (other) =>
        other !== operation &&
        other.isCall &&
        other.owners[0] === operation.owners[0] &&
        overlap(other.span, operation.span),
    ),
} satisfies Record<string, (operation: Operation, run: Run) => boolean>;

/** Counts the programs that reach each situation. */
export class Coverage {
  private readonly counts = new Map(Object.keys(SITUATIONS).map((situation) => [situation, 0]));
  private programs = 0;

  add(program: Program, trace: Trace): void {
    const all = operationsOf(program, trace);
    this.programs += 1;
    for (const [situation, isReachedBy] of Object.entries(SITUATIONS)) {
      const isReached = all.some((operation) =>
        isReachedBy(operation, { all, isStored: partsStored(operation, trace.stored).includes(true) }),
      );
      if (isReached) this.counts.set(situation, (this.counts.get(situation) ?? 0) + 1);
    }
  }

  /** The share of the programs that reached each situation. */
  shares(): [situation: string, share: number][] {
    return [...this.counts].map(([situation, count]) => [situation, count / this.programs]);
  }
}
