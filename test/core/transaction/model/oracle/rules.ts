import { isCascade, isEmitsEvent, isInbox, isSave, type Program, usesManager } from '../program.js';
import type { Stored, Trace } from '../trace.js';
import { followsSqlError, hasCauseToReject, hasOpenManager } from './causes.js';
import {
  callbackEnd,
  hasFailed,
  isPlainStatement,
  type Operation,
  operationsOf,
  overlap,
  providerOf,
  racesInPlainTypeOrm,
  startedInTransaction,
} from './operation.js';

interface Run {
  readonly all: readonly Operation[];
  readonly stored: Stored;
}

/** Each rule, with the test for an operation that violates it. */
const RULES: Record<string, (operation: Operation, run: Run) => boolean> = {
  'work that was rolled back is not stored': (operation, { stored }) =>
    operation.certainOwners.some(hasFailed) && partsStored(operation, stored).includes(true),

  'work that rejected is not stored': (operation, { stored }) =>
    hasFailed(operation) && partsStored(operation, stored).includes(true),

  'work that resolved is stored unless it was rolled back': (operation, { all, stored }) =>
    !hasFailed(operation) &&
    partsStored(operation, stored).includes(false) &&
    !operation.possibleOwners.some((scope) => mayHaveRolledBack(scope, all)),

  'a cascading save is atomic': (operation, { stored }) => new Set(partsStored(operation, stored)).size > 1,

  'a scope rejects if its callback does': ({ span }) => span.body?.error !== undefined && span.error === undefined,

  'work that starts after a rollback rejects and names outsideTransaction()': (operation) =>
    startsAfterRollback(operation) && !operation.span.error?.includes('outsideTransaction()'),

  'an emit or a write on a manager rejects after its transaction has ended': (operation) =>
    needsEndedTransaction(operation) && !hasFailed(operation),

  'nothing rejects without a cause': (operation, { all }) =>
    hasFailed(operation) && !isPlannedFailure(operation) && !hasCauseToReject(operation, all),

  'a commit that fails rejects with TransactionNotCommittedError': (operation) =>
    failedAtCommit(operation) && !operation.span.error?.startsWith('TransactionNotCommittedError'),

  'a read sees the earlier writes of its scope': (operation, { all, stored }) =>
    all.some((write) => stored.rows.includes(write.step.id) && missesEarlierWrite(operation, write)),

  'a call and a commit wait for the calls, saves and emits that started inside': (operation) =>
    operation.owners.some((scope) => mustWaitFor(scope, operation) && scope.span.end < operation.span.end),

  'concurrent calls in one transaction take turns': (operation, { all }) =>
    all.some((other) => runTogether(operation, other)),
};

export interface Violation {
  readonly rule: string;
  readonly detail: string;
}

/** The rules that a run violates. Only the recorded order of events is used, so every legal interleaving passes. */
export function judge(program: Program, trace: Trace): Violation[] {
  if (trace.incidents.length > 0) {
    return trace.incidents.map((detail) => ({ rule: 'everything settles and is released', detail }));
  }
  const all = operationsOf(program, trace);
  const judged = all.filter((operation) => !racesInPlainTypeOrm(operation));
  return Object.entries(RULES).flatMap(([rule, isViolatedBy]) =>
    judged
      .filter((operation) => isViolatedBy(operation, { all, stored: trace.stored }))
      .map(({ step }) => ({ rule, detail: `step #${step.id}` })),
  );
}

/** For each row, event or inbox record that the operation writes itself, whether it is in the database. */
export function partsStored({ step }: Operation, stored: Stored): boolean[] {
  const isIn = (ids: readonly number[]) => ids.includes(step.id);
  if (step.kind === 'emit' || isEmitsEvent(step)) return [isIn(stored.events)];
  if (isInbox(step)) return [isIn(stored.inboxRecords)];
  if (step.kind === 'read' || step.kind === 'scope') return [];
  return isCascade(step) ? [isIn(stored.rows), isIn(stored.children)] : [isIn(stored.rows)];
}

/** After a swallowed SQL error, a plain transaction resolves although PostgreSQL has rolled it back. */
function mayHaveRolledBack(scope: Operation, all: readonly Operation[]): boolean {
  return hasFailed(scope) || (!scope.isCall && followsSqlError(scope, all));
}

function isPlannedFailure({ step, span }: Operation): boolean {
  return step.kind === 'bad-write' || span.body?.error !== undefined;
}

function failedAtCommit(operation: Operation): boolean {
  const isOutermostCall = operation.isCall && operation.owners.length === 0;
  return isOutermostCall && hasFailed(operation) && !isPlannedFailure(operation);
}

function missesEarlierWrite(read: Operation, write: Operation): boolean {
  const { step, span, owners } = read;
  if (usesManager(step) && !hasOpenManager(read)) return false;
  const isEarlier = write.owners[0] === owners[0] && write.span.end < span.start;
  return isEarlier && span.seen?.includes(write.step.id) === false;
}

export function startsAfterRollback(operation: Operation): boolean {
  const { step, span, owners, certainOwners } = operation;
  const isInLibraryContext = owners[0]?.isCall === true || isEmitsEvent(step);
  if (step.kind === 'read' || !isInLibraryContext) return false;
  // A late method opens its own transaction. Its manager argument had ended before, and fails for that reason.
  const hasStaleManager = (scope: Operation) =>
    usesManager(step) && scope.step.via === 'emits-event-with-manager' && !hasOpenManager(scope);
  return certainOwners.some((scope) => hasFailed(scope) && scope.span.end < span.start && !hasStaleManager(scope));
}

function needsEndedTransaction(operation: Operation): boolean {
  const { step, span, possibleOwners } = operation;
  const hasEnded = (scope: Operation) => scope.span.end < span.start;
  if (step.kind === 'read' || step.kind === 'scope') return false;
  if (!usesManager(step)) return step.kind === 'emit' && possibleOwners.every(hasEnded);
  const provider = providerOf(operation);
  return provider !== undefined && [provider, ...provider.possibleOwners].every(hasEnded);
}

function mustWaitFor(scope: Operation, operation: Operation): boolean {
  const { step, span, isCall } = operation;
  const isAwaitedKind = isCall || step.kind === 'emit' || (isSave(step) && !isPlainStatement(operation));
  const waits = scope.isCall || scope.owners.length === 0;
  // The stale manager of an ended transaction has nothing to do with a later call.
  const isStale = usesManager(step) && hasFailed(operation);
  const isCanceled = operation.owners.some(hasFailed);
  return isAwaitedKind && waits && !isStale && !isCanceled && span.start < callbackEnd(scope);
}

function runTogether(one: Operation, other: Operation): boolean {
  const isJoined = (call: Operation) => call.isCall && startedInTransaction(call) && !call.owners.some(hasFailed);
  if (one === other || !isJoined(one) || !isJoined(other)) return false;
  if (one.owners.at(-1) !== other.owners.at(-1) || one.owners.includes(other) || other.owners.includes(one))
    return false;
  return one.span.body !== undefined && other.span.body !== undefined && overlap(one.span.body, other.span.body);
}
