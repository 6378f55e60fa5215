import { usesManager } from '../program.js';
import { callbackEnd, hasFailed, type Operation, overlap, providerOf } from './operation.js';

// The legitimate causes of a rejection that the program did not ask for.

export function hasCauseToReject(operation: Operation, all: readonly Operation[]): boolean {
  return (
    followsRollback(operation) ||
    mayBeTooLate(operation) ||
    followsSqlError(operation, all) ||
    followsInseparableFailure(operation, all)
  );
}

function followsRollback({ step, span, possibleOwners }: Operation): boolean {
  const failed = possibleOwners.filter(hasFailed);
  const isLaterRead = step.kind === 'read' && step.via === 'ambient' && failed.every((s) => s.span.end < span.start);
  if (isLaterRead) return false;
  // A scope can also be canceled while its callback runs, but only by the failure of a scope around it.
  return failed.some((scope) => Math.min(callbackEnd(scope), scope.span.end) < span.end);
}

/** An emit and an explicit manager need an open transaction. Everything else runs on its own after the commit. */
function mayBeTooLate(operation: Operation): boolean {
  const { step, span, owners } = operation;
  if (step.via === 'emits-event-with-manager') return startsWhileRunnerCommits(operation);
  if (usesManager(step)) return !hasOpenManager(operation);
  return step.kind === 'emit' && owners.every((scope) => callbackEnd(scope) < span.start);
}

/** The manager of a query runner looks active until its COMMIT returns, although it is too late to join. */
function startsWhileRunnerCommits(operation: Operation): boolean {
  const outermost = operation.owners.at(-1);
  if (outermost?.step.via !== 'query-runner') return false;
  return !hasOpenManager(operation) && operation.span.start < outermost.span.end;
}

/** True if it started while the transaction of the `manager` variable was certainly open. */
export function hasOpenManager(operation: Operation): boolean {
  const provider = providerOf(operation);
  const ofManager = provider === undefined ? [] : [provider, ...provider.owners];
  return operation.owners.some(
    (scope) => operation.span.start < callbackEnd(scope) && (ofManager.includes(scope) || hasOpenManager(scope)),
  );
}

/** An SQL error aborts the whole transaction until a scope around the statement has rolled back. */
export function followsSqlError(operation: Operation, all: readonly Operation[]): boolean {
  const { span } = operation;
  const reached = [operation, ...operation.possibleOwners];
  // What a scope does after its callback is not affected by an error that was undone before.
  const since = span.body?.end ?? span.start;

  return all.some((error) => {
    if (error.step.kind !== 'bad-write' || error.span.start > span.end) return false;
    const sharesTransaction = error.possibleOwners.some(
      (scope) => reached.includes(scope) && error.span.start < scope.span.end,
    );
    const undoing = error.owners.find(
      (scope) => !reached.includes(scope) && hasFailed(scope) && error.span.end < scope.span.end,
    );
    if (!sharesTransaction || undoing === undefined) return sharesTransaction;
    // A call waits for the calls inside it and takes turns with the others.
    const isProtected = operation.step.kind === 'scope' && undoing.isCall;
    return !isProtected && since < undoing.span.end;
  });
}

/** A failed call cannot be undone separately if other statements of its transaction ran at the same time. */
function followsInseparableFailure(operation: Operation, all: readonly Operation[]): boolean {
  const reached = [operation, ...operation.possibleOwners];
  return all.some((call) => {
    if (!call.isCall || !hasFailed(call) || call === operation || call.span.start > operation.span.end) return false;
    const shared = call.possibleOwners.filter((scope) => reached.includes(scope));
    return shared.some(hasFailed) && all.some((other) => interleaves(other, call));
  });
}

function interleaves(statement: Operation, call: Operation): boolean {
  if (statement.step.kind === 'scope' || statement.owners.includes(call)) return false;
  const sharesTransaction = statement.possibleOwners.some((scope) => call.possibleOwners.includes(scope));
  const isInAnotherTurn = statement.owners.some(
    (scope) => scope.isCall && !call.possibleOwners.includes(scope) && statement.span.end < callbackEnd(scope),
  );
  return sharesTransaction && !isInAnotherTurn && overlap(statement.span, call.span);
}
