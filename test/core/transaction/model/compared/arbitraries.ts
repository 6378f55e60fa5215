import fc from 'fast-check';
import {
  type Action,
  actionsIn,
  type ComparedProgram,
  MAX_SLOW_STEPS,
  type SimpleAction,
  type Transaction,
} from './program.js';

type Weights = Partial<Record<SimpleAction, number>>;

const IN_TRANSACTION: Weights = {
  write: 18,
  slow: 8,
  stall: 1,
  'write beside same tenant': 6,
  'write beside other tenant': 1,
  'unawaited outside write': 2,
  'unawaited outside lock': 2,
};
const IN_METHOD: Weights = {
  write: 6,
  deposit: 3,
  slow: 6,
  throw: 2,
  'vetoed save': 2,
  'outside write': 3,
  'unawaited audit': 3,
  'unawaited outside write': 3,
  'unawaited outside call': 2,
  'unawaited outside lock': 2,
  'unawaited slow transaction': 2,
  'concurrent emits': 4,
  'unawaited invalid emit': 1,
  'error under session lock': 1,
};

function choicesOf(weights: Weights): fc.WeightedArbitrary<Action>[] {
  return Object.entries(weights).map(([action, weight]) => ({
    weight,
    arbitrary: fc.constant(action as SimpleAction),
  }));
}

/** Only the outer ones lock, because an inner one would wait for them in plain TypeORM too. */
function transactions(level: 'outer' | 'inner'): fc.Arbitrary<Transaction[]> {
  const nested = level === 'outer' ? [{ weight: 10, arbitrary: transactions('inner') }] : [];
  const transaction = fc.record({
    tenant: fc.constantFrom('north', 'south'),
    locks: level === 'outer' ? fc.boolean() : fc.constant(false),
    body: fc.array(fc.oneof(...choicesOf(IN_TRANSACTION), ...nested), { maxLength: 2 }),
  });
  return fc.array(transaction, { minLength: 1, maxLength: 2 });
}

/** Chance alone seldom makes the first of two deposits slow. */
function slowSiblings(): fc.Arbitrary<Transaction[]> {
  return fc.constantFrom<Action>('slow', 'stall').map((wait) => [
    { tenant: 'north', locks: true, body: [wait] },
    { tenant: 'south', locks: true, body: [] },
  ]);
}

function countSlowSteps(body: readonly Action[]): number {
  return actionsIn(body).filter((action) => action.includes('slow') || action === 'concurrent emits').length;
}

export function comparedPrograms(): fc.Arbitrary<ComparedProgram> {
  const action = fc.oneof(
    ...choicesOf(IN_METHOD),
    { weight: 20, arbitrary: transactions('outer') },
    { weight: 1, arbitrary: slowSiblings() },
  );
  return fc.record({
    pool: fc.constantFrom('large', 'large', 'large', 'one free'),
    caller: fc.constantFrom('none', 'none', 'none', 'none', 'none', 'transaction'),
    body: fc.array(action, { minLength: 1, maxLength: 4 }).filter((body) => countSlowSteps(body) <= MAX_SLOW_STEPS),
  });
}
