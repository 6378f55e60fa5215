import {
  isCascade,
  type Program,
  type Scope,
  type ScopeVia,
  type Statement,
  type Step,
  usesManager,
} from '../program.js';

/** What the code at one place in a program can use. */
interface Place {
  readonly isInCall: boolean;
  /** The code may still run after the innermost call has ended. */
  readonly mayBeLate: boolean;
  /** Where the `manager` variable comes from. A `dataSource.transaction()` that may be late is `either`. */
  readonly manager: 'none' | 'call' | 'plain' | 'either';
  /** A plain `dataSource.transaction()` may enclose the code. */
  readonly mayBeInPlain: boolean;
  /** The number of concurrent steps that preceded the innermost plain transaction. */
  readonly forksBeforeTransaction: number;
}

const TOP: Place = {
  isInCall: false,
  mayBeLate: false,
  mayBeInPlain: false,
  manager: 'none',
  forksBeforeTransaction: 0,
};

/** Numbers the steps, and replaces each step that is a usage error at its place with the nearest valid one. */
export function normalize(program: Program): Program {
  let steps = 0;
  let forks = 0;

  function visitBody(body: Program, place: Place): Program {
    const thrown = body.findIndex((step) => step.kind === 'throw');
    const reachable = thrown === -1 ? body : body.slice(0, thrown + 1);
    return reachable.map((step) => visit(step, place));
  }

  function visit(step: Step, place: Place): Step {
    steps += 1;
    const id = steps;
    const forked = { ...place, mayBeLate: true };
    switch (step.kind) {
      case 'delay':
      case 'throw':
        return { ...step, id };
      case 'try':
        return { ...step, id, body: visitBody(step.body, place) };
      case 'outside':
        return { ...step, id, body: visitBody(step.body, TOP) };
      case 'detached':
        forks += 1;
        return { ...step, id, body: visitBody(step.body, forked) };
      case 'concurrent':
        forks += 1;
        return { ...step, id, branches: step.branches.map((branch) => visitBody(branch, forked)) };
      case 'scope': {
        const via = validScope(step, place, forks);
        return { ...step, id, via, body: visitBody(step.body, placeInside(via, place, forks)) };
      }
      default:
        return validStatement({ ...step, id }, place);
    }
  }

  return visitBody(program, TOP);
}

function validStatement(step: Statement, { isInCall, manager }: Place): Statement {
  const { id, kind } = step;
  const hasManager = manager !== 'none';
  if (kind === 'emit' && !isInCall) {
    return hasManager ? { id, kind, via: 'manager' } : { id, kind: 'write', via: 'insert' };
  }
  if (hasManager || !usesManager(step)) return step;
  if (kind === 'read' || kind === 'emit') return { id, kind, via: 'ambient' };
  return { id, kind, via: isCascade(step) ? 'cascade' : 'insert' };
}

function validScope({ via }: Scope, place: Place, forks: number): ScopeVia {
  const { isInCall, manager } = place;
  const mayBeUnjoined = place.mayBeInPlain && (!isInCall || place.mayBeLate);
  // The library refuses the writes of these three.
  if (via === 'query-runner' && isInCall) return 'data-source-transaction';
  if (via === 'outbox-transaction' && mayBeUnjoined) return 'emits-event';
  if (via === 'inbox' && mayBeUnjoined) return 'emits-event';
  if (via === 'emits-event-with-manager' && manager === 'none') return 'emits-event';
  if (via === 'inbox-with-manager' && manager === 'none') return mayBeUnjoined ? 'emits-event' : 'inbox';
  if (via === 'manager-transaction' && manager !== 'call') {
    // TypeORM's own nested transactions corrupt its depth counter when they overlap with other work.
    const isAlone = manager !== 'none' && forks === place.forksBeforeTransaction;
    return isAlone ? via : 'data-source-transaction';
  }
  return via;
}

function placeInside(via: ScopeVia, place: Place, forks: number): Place {
  const mayBeInPlain = place.mayBeInPlain || via !== 'query-runner';
  if (via === 'manager-transaction') return place.manager === 'call' ? place : { ...place, mayBeInPlain };
  if (via === 'query-runner' || (via === 'data-source-transaction' && !place.isInCall)) {
    return { ...place, mayBeInPlain, manager: 'plain', forksBeforeTransaction: forks };
  }
  if (via === 'data-source-transaction' && place.mayBeLate) {
    return { ...place, mayBeInPlain, manager: 'either', forksBeforeTransaction: forks };
  }
  return { ...place, isInCall: true, mayBeLate: false, manager: via === 'emits-event' ? 'none' : 'call' };
}
