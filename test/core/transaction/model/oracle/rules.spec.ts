import { describe, expect, it } from 'vitest';
import type { Program, Scope, Statement, Step } from '../program.js';
import type { Span, Stored } from '../trace.js';
import { judge } from './rules.js';

const NOT_COMMITTED = 'TransactionNotCommittedError: nothing was committed';

const call = (id: number, ...body: Step[]): Scope => ({ id, kind: 'scope', via: 'outbox-transaction', body });
const insert = (id: number): Statement => ({ id, kind: 'write', via: 'insert' });
const cascade = (id: number): Statement => ({ id, kind: 'write', via: 'cascade' });

/** A scope whose callback runs from one tick after its start until one tick before its end. */
function scopeSpan(start: number, end: number, error?: string): Span {
  return { start, end, error, body: { start: start + 1, end: end - 1, error } };
}

/** The oracle reads concurrency from the spans, so these programs omit the steps that cause it. */
function violatedRules(program: Program, spans: Record<number, Span>, stored: Partial<Stored> = {}): string[] {
  const trace = { spans, stored: { rows: [], children: [], events: [], inboxRecords: [], ...stored }, incidents: [] };
  return [...new Set(judge(program, trace).map(({ rule }) => rule))];
}

describe('the oracle of the generated programs', () => {
  it('reports a row of a call that failed', () => {
    const spans = { 1: scopeSpan(1, 10, 'planned'), 2: { start: 3, end: 4 } };
    expect(violatedRules([call(1, insert(2))], spans)).toEqual([]);
    expect(violatedRules([call(1, insert(2))], spans, { rows: [2] })).toEqual([
      'work that was rolled back is not stored',
    ]);
  });

  it('reports a lost row of a call that resolved', () => {
    const spans = { 1: scopeSpan(1, 10), 2: { start: 3, end: 4 } };
    expect(violatedRules([call(1, insert(2))], spans, { rows: [2] })).toEqual([]);
    expect(violatedRules([call(1, insert(2))], spans)).toEqual([
      'work that resolved is stored unless it was rolled back',
    ]);
  });

  it('reports a cascading save() that is only partly stored because the commit did not wait for it', () => {
    const spans = { 1: scopeSpan(1, 10), 2: { start: 3, end: 11, error: 'too late' } };
    expect(violatedRules([call(1, cascade(2))], spans, { rows: [2] })).toEqual([
      'work that rejected is not stored',
      'a cascading save is atomic',
      'nothing rejects without a cause',
      'a call and a commit wait for the calls, saves and emits that started inside',
    ]);
  });

  it('requires the error for a write after a rollback to mention outsideTransaction()', () => {
    const rejectedWith = (error: string) =>
      violatedRules([call(1, insert(2))], { 1: scopeSpan(1, 10, 'planned'), 2: { start: 11, end: 12, error } });
    expect(rejectedWith('Use outsideTransaction().')).toEqual([]);
    expect(rejectedWith('too late')).toEqual([
      'work that starts after a rollback rejects and names outsideTransaction()',
    ]);
  });

  it('reports an emit that succeeds after the commit', () => {
    const program = [call(1, { id: 2, kind: 'emit', via: 'ambient' })];
    expect(violatedRules(program, { 1: scopeSpan(1, 10), 2: { start: 11, end: 12 } }, { events: [2] })).toEqual([
      'an emit or a write on a manager rejects after its transaction has ended',
    ]);
  });

  it('accepts a failed commit after a failed nested call only if that call overlapped with another statement', () => {
    const program = [call(1, call(2), insert(3))];
    const spans = { 1: { ...scopeSpan(1, 20), error: NOT_COMMITTED }, 2: scopeSpan(3, 10, 'planned') };
    expect(violatedRules(program, { ...spans, 3: { start: 5, end: 6 } })).toEqual([]);
    expect(violatedRules(program, { ...spans, 3: { start: 11, end: 12 } })).toEqual([
      'nothing rejects without a cause',
    ]);
  });

  it('accepts a failed commit after an SQL error only if no nested call has rolled that error back', () => {
    const badWrite: Statement = { id: 3, kind: 'bad-write', via: 'insert' };
    const spans = { 1: { ...scopeSpan(1, 20), error: NOT_COMMITTED }, 3: { start: 5, end: 6, error: 'constraint' } };
    expect(violatedRules([call(1, badWrite)], spans)).toEqual([]);
    expect(violatedRules([call(1, call(2, badWrite))], { ...spans, 2: scopeSpan(3, 10, 'constraint') })).toEqual([
      'nothing rejects without a cause',
    ]);
  });

  it('reports two calls of one transaction that run at the same time', () => {
    const spans = { 1: scopeSpan(1, 20), 2: scopeSpan(3, 10), 3: scopeSpan(5, 12) };
    expect(violatedRules([call(1, call(2), call(3))], spans)).toEqual([
      'concurrent calls in one transaction take turns',
    ]);
  });

  it('reports a read that misses an earlier write of its call', () => {
    const program = [call(1, insert(2), { id: 3, kind: 'read', via: 'ambient' })];
    const spans = { 1: scopeSpan(1, 10), 2: { start: 3, end: 4 }, 3: { start: 5, end: 6, seen: [] } };
    expect(violatedRules(program, spans, { rows: [2] })).toEqual(['a read sees the earlier writes of its scope']);
  });
});
