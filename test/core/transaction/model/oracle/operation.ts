import { isEmitsEvent, type Program, type Scope, type Statement, usesManager } from '../program.js';
import type { Span, Trace } from '../trace.js';

/** A statement or scope that ran, with the scopes that decide whether it is stored. Lists are innermost first. */
export interface Operation {
  readonly step: Statement | Scope;
  readonly span: Span;
  /** True for a scope that the library manages. */
  readonly isCall: boolean;
  /** The scopes of its transaction. The last one commits. Empty if it commits by itself. */
  readonly owners: readonly Operation[];
  /** The owners whose failure must undo it. */
  readonly certainOwners: readonly Operation[];
  /** The scopes whose failure may undo it: work that outlives its transaction can reach one further out. */
  readonly possibleOwners: readonly Operation[];
}

/** The scopes around a step, up to the nearest `outsideTransaction()`. */
type Enclosing = readonly Operation[];

/** Applies the table "Joining an open transaction" of docs/concepts/transactions.md to the steps that ran. */
export function operationsOf(program: Program, trace: Trace, enclosing: Enclosing = []): Operation[] {
  return program.flatMap((step) => {
    switch (step.kind) {
      case 'delay':
      case 'throw':
        return [];
      case 'outside':
        return operationsOf(step.body, trace);
      case 'try':
      case 'detached':
        return operationsOf(step.body, trace, enclosing);
      case 'concurrent':
        return operationsOf(step.branches.flat(), trace, enclosing);
      default: {
        const span = trace.spans[step.id];
        if (span === undefined) return [];
        const around = isPlainAgain(step, span, enclosing) ? enclosing.filter((scope) => !scope.isCall) : enclosing;
        const operation = describe(step, span, around);
        if (step.kind !== 'scope') return [operation];
        return [operation, ...operationsOf(step.body, trace, [operation, ...around])];
      }
    }
  });
}

/**
 * After the commit, `dataSource.transaction()` is plain TypeORM again. One that starts just as the last callback ends
 * may still join, so for a late one the trace decides.
 */
function isPlainAgain(step: Statement | Scope, span: Span, enclosing: Enclosing): boolean {
  if (step.via !== 'data-source-transaction' || span.isAmbient !== false) return false;
  const { owners, certainOwners } = describe(step, span, enclosing);
  return owners.every((scope) => callbackEnd(scope) < span.start) && !certainOwners.some(hasFailed);
}

function describe(step: Statement | Scope, span: Span, enclosing: Enclosing): Operation {
  const owner = ownerOf(step, enclosing);
  const isCall = isCallScope(step, owner);
  if (owner === undefined) return { step, span, isCall, owners: [], certainOwners: [], possibleOwners: [] };

  const owners = ownersOf(step, span, owner);
  return {
    step,
    span,
    isCall,
    owners,
    certainOwners: certainOwnersOf(step, span, owner),
    possibleOwners: startedInTransaction({ span, owners }) ? owners : enclosing,
  };
}

function ownerOf(step: Statement | Scope, enclosing: Enclosing): Operation | undefined {
  if (step.via === 'query-runner') return undefined;
  if (usesManager(step)) return enclosing[0];
  const call = enclosing.find((scope) => scope.isCall);
  if (step.via !== 'emits-event') return call;
  return call ?? enclosing.find((scope) => scope.step.via !== 'query-runner');
}

function isCallScope(step: Statement | Scope, owner: Operation | undefined): boolean {
  if (step.kind !== 'scope' || step.via === 'query-runner') return false;
  if (step.via === 'data-source-transaction' || step.via === 'manager-transaction') return owner?.isCall === true;
  return true;
}

function ownersOf(step: Statement | Scope, span: Span, owner: Operation): Operation[] {
  const owners = [owner, ...owner.owners];
  if (step.via !== 'emits-event' || owner.isCall) return owners;
  // Without a manager, the method finds a query runner's transaction only through a `manager.transaction()` in it.
  const detectable = owners.filter((scope) => scope.step.via !== 'query-runner');
  return detectable.some((scope) => span.start < callbackEnd(scope)) ? owners : detectable;
}

function certainOwnersOf(step: Statement | Scope, span: Span, owner: Operation): Operation[] {
  const owners = [owner, ...owner.certainOwners];
  if (owner.isCall || span.start < callbackEnd(owner)) return owners;
  // A query runner's transaction has no async context. Once its manager is inactive, the method opens its own.
  if (isEmitsEvent(step)) return owners.filter((scope) => scope.step.via !== 'query-runner');
  // The manager of a plain nested transaction is also that of the outer one, so it stays usable.
  return owners.filter((scope) => scope.owners.length === 0);
}

/** True if it started early enough that the outermost owner cannot have begun to commit. */
export function startedInTransaction({ span, owners }: Pick<Operation, 'span' | 'owners'>): boolean {
  return owners.some(
    (scope) => span.start < callbackEnd(scope) && (scope.owners.length === 0 || startedInTransaction(scope)),
  );
}

/** The earliest time at which a scope can begin to commit or roll back. */
export function callbackEnd({ span }: Operation): number {
  return span.body?.end ?? span.start;
}

export function hasFailed({ span }: Operation): boolean {
  return span.error !== undefined;
}

export function overlap(one: Span, other: Span): boolean {
  return one.start < other.end && other.start < one.end;
}

/** The scope that handed out the manager which an operation uses. `@EmitsEvent` only passes it on. */
export function providerOf({ owners }: Operation): Operation | undefined {
  return owners.find((scope) => scope.step.via !== 'emits-event-with-manager');
}

/** True for a statement on the manager of a plain transaction, which the library does not take part in. */
export function isPlainStatement({ step, owners: [owner] }: Operation): boolean {
  return step.kind !== 'scope' && step.kind !== 'emit' && owner?.isCall === false;
}

/** TypeORM lets such a statement race with the end of its transaction, with any result. */
export function racesInPlainTypeOrm(operation: Operation): boolean {
  const [owner] = operation.owners;
  return isPlainStatement(operation) && owner !== undefined && operation.span.end > callbackEnd(owner);
}
