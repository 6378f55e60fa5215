import fc from 'fast-check';
import { AMBIENT_WRITES, allSteps, MANAGER_WRITES, type Program, type ScopeVia, type Step } from '../program.js';
import { normalize } from './normalize.js';
import { smallerPrograms } from './shrink.js';

const MAX_STEPS = 30;
/** Each scope may hold a connection, and the pool must not run out. */
const MAX_SCOPES = 10;

const PLAIN_SCOPES: readonly ScopeVia[] = ['data-source-transaction', 'manager-transaction', 'query-runner'];
const LIBRARY_SCOPES: readonly ScopeVia[] = [
  'emits-event',
  'emits-event-with-manager',
  'outbox-transaction',
  'inbox',
  'inbox-with-manager',
];

const ALL_SCOPES = [...LIBRARY_SCOPES, ...PLAIN_SCOPES];
const MOSTLY_CALLS = [...LIBRARY_SCOPES, ...ALL_SCOPES];

type Bodies = fc.Arbitrary<Program>;
type Choice = fc.WeightedArbitrary<Step>;

/** `normalize` numbers the steps. */
const id = fc.constant(0);
const kind = <const Kind>(...kinds: Kind[]) => fc.constantFrom(...kinds);
const weighted = (weight: number, arbitrary: fc.Arbitrary<Step>): Choice => ({ weight, arbitrary });

const writeVia = fc.constantFrom(...AMBIENT_WRITES, ...MANAGER_WRITES);
const otherVia = fc.constantFrom('ambient', 'manager');
const write = fc.record({ id, kind: kind('write'), via: writeVia });
const badWrite = fc.record({ id, kind: kind('bad-write'), via: writeVia });
const read = fc.record({ id, kind: kind('read'), via: otherVia });
const emit = fc.record({ id, kind: kind('emit'), via: otherVia });
const delay = fc.oneof(
  fc.record({ id, kind: kind('delay'), unit: kind('ms'), length: fc.constantFrom(1, 1, 3, 8) }),
  fc.record({ id, kind: kind('delay'), unit: kind('microtasks'), length: fc.integer({ min: 1, max: 30 }) }),
);
const start = fc.constantFrom('now', 'now', 'now', 'after-body', 'after-body', 'after-scope', 'after-outermost');
const fail = fc.record({ id, kind: kind('throw') });

function scope(vias: readonly ScopeVia[], body: Bodies): fc.Arbitrary<Step> {
  return fc.record({ id, kind: kind('scope'), via: fc.constantFrom(...vias), body });
}

function caught(step: fc.Arbitrary<Step>): fc.Arbitrary<Step> {
  return fc.record({ id, kind: kind('try'), body: fc.tuple(step) });
}

function sequence(choices: readonly Choice[], maxLength: number): Bodies {
  return fc.array(fc.oneof(...choices), { minLength: 1, maxLength });
}

function anyBody(depth: number): Bodies {
  const leaves = [
    weighted(20, write),
    weighted(6, emit),
    weighted(3, read),
    weighted(4, delay),
    weighted(4, fail),
    weighted(1, badWrite),
    weighted(1, caught(badWrite)),
  ];
  if (depth === 0) return sequence(leaves, 2);

  const body = anyBody(depth - 1);
  const anyScope = scope(ALL_SCOPES, body);
  const branch = fc.oneof(body, fc.tuple(anyScope));
  const branches = fc.array(branch, { minLength: 2, maxLength: 3 });
  const via = fc.constantFrom('all', 'allSettled', 'race');
  const containers = [
    weighted(8, anyScope),
    weighted(7, caught(anyScope)),
    weighted(7, fc.record({ id, kind: kind('concurrent'), via, branches })),
    weighted(16, fc.record({ id, kind: kind('detached'), start, body: branch })),
    weighted(2, fc.record({ id, kind: kind('outside'), body })),
  ];
  return sequence([...leaves, ...containers], 3);
}

/** Nested calls that leave work running, often fail, and do little else. Most races happen as a call ends. */
function endingBody(depth: number): Bodies {
  const leaves = [
    weighted(6, write),
    weighted(3, emit),
    weighted(1, read),
    weighted(4, delay),
    weighted(3, fail),
    weighted(1, caught(badWrite)),
  ];
  if (depth === 0) return sequence(leaves, 2);

  const call = scope(MOSTLY_CALLS, endingBody(depth - 1));
  const late = fc.oneof(sequence(leaves, 2), fc.tuple(call), fc.tuple(delay, call));
  const detached = fc.record({ id, kind: kind('detached'), start, body: late });
  return sequence([...leaves, weighted(4, call), weighted(4, caught(call)), weighted(20, detached)], 3);
}

/** Only writes that cannot affect each other run concurrently, so there is one possible result. */
function plainBody(depth: number): Bodies {
  const leaves = [
    weighted(10, write),
    weighted(4, read),
    weighted(2, fail),
    weighted(1, badWrite),
    weighted(1, caught(badWrite)),
  ];
  if (depth === 0) return sequence(leaves, 3);

  const body = plainBody(depth - 1);
  const branches = fc.array(fc.tuple(write), { minLength: 2, maxLength: 3 });
  const containers = [
    weighted(4, scope(PLAIN_SCOPES, body)),
    weighted(4, caught(scope(PLAIN_SCOPES, body))),
    weighted(1, fc.record({ id, kind: kind('concurrent'), via: kind('allSettled'), branches })),
    weighted(2, fc.record({ id, kind: kind('detached'), start: kind('last'), body })),
  ];
  return sequence([...leaves, ...containers], 4);
}

/** Shrinks the tree itself, because the built-in shrinkers cannot replace a step with its body. */
class Programs extends fc.Arbitrary<Program> {
  private readonly source: Bodies;

  constructor(outermost: fc.Arbitrary<Step>) {
    super();
    this.source = outermost.map((step) => normalize([step])).filter(isSmall);
  }

  generate(random: fc.Random): fc.Value<Program> {
    return new fc.Value(this.source.generate(random, undefined).value, undefined);
  }

  canShrinkWithoutContext(value: unknown): value is Program {
    return Array.isArray(value);
  }

  shrink(program: Program): fc.Stream<fc.Value<Program>> {
    const original = JSON.stringify(program);
    return fc
      .stream(smallerPrograms(program))
      .map(normalize)
      .filter((smaller) => JSON.stringify(smaller) !== original)
      .map((smaller) => new fc.Value(smaller, undefined));
  }
}

function isSmall(program: Program): boolean {
  const steps = allSteps(program);
  return steps.length <= MAX_STEPS && steps.filter((step) => step.kind === 'scope').length <= MAX_SCOPES;
}

/** Programs that mix the library's calls with TypeORM's transactions and any kind of concurrency. */
export function anyPrograms(): fc.Arbitrary<Program> {
  const atLeastFourSteps = fc.oneof(anyBody(3), endingBody(3)).filter((body) => allSteps(body).length >= 4);
  return new Programs(scope(ALL_SCOPES, atLeastFourSteps));
}

/** Deterministic programs that never call the library. */
export function plainPrograms(): fc.Arbitrary<Program> {
  return new Programs(scope(PLAIN_SCOPES, plainBody(2)));
}
