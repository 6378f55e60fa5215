import type { Detached, Program, ScopeVia, Statement, Step, WriteVia } from './program.js';
import { NEVER, type Span, type Trace } from './trace.js';

const WRITES: Record<WriteVia, (row: string) => string> = {
  save: (row) => `rows.save(${row})`,
  cascade: (row) => `rows.save(withChild(${row}))`,
  insert: (row) => `rows.insert(${row})`,
  query: (row) => `dataSource.query(insertSql(${row}))`,
  'query-builder': (row) => `dataSource.createQueryBuilder().insert().into(Row).values(${row}).execute()`,
  'root-manager': (row) => `dataSource.manager.insert(Row, ${row})`,
  manager: (row) => `manager.insert(Row, ${row})`,
  'manager-cascade': (row) => `manager.save(Row, withChild(${row}))`,
  'manager-query': (row) => `manager.query(insertSql(${row}))`,
  'manager-repository': (row) => `manager.getRepository(Row).save(${row})`,
  proxy: (row) => `new Proxy(manager, {}).insert(Row, ${row})`,
  derived: (row) => `Object.create(manager).insert(Row, ${row})`,
};

/** The text before and after the body. */
const SCOPES: Record<ScopeVia, (id: number) => [string, string]> = {
  'emits-event': (id) => [`service.emitsEvent(${id}, async () => {`, '})'],
  'emits-event-with-manager': (id) => [`service.emitsEvent(${id}, async () => {`, '}, manager)'],
  'outbox-transaction': () => ['outbox.transaction(async (manager) => {', '})'],
  inbox: (id) => [`inbox.process(message(${id}), async (manager) => {`, '})'],
  'inbox-with-manager': (id) => [`inbox.process(message(${id}), async (manager) => {`, '}, { manager })'],
  'data-source-transaction': () => ['dataSource.transaction(async (manager) => {', '})'],
  'manager-transaction': () => ['manager.transaction(async (manager) => {', '})'],
  'query-runner': () => ['inQueryRunnerTransaction(async (manager) => {', '})'],
};

const STARTS: Record<Detached['start'], string> = {
  now: 'notAwaited',
  'after-body': 'onceTheCallbackHasEnded',
  'after-scope': 'onceTheScopeHasSettled',
  'after-outermost': 'onceTheOutermostScopeHasSettled',
  last: 'onceNothingElseRuns',
};

/** The program as code. With a trace, comments give each step's id, its place in the order of events, and its outcome. */
export function print(program: Program, trace?: Trace): string {
  const lines = program.flatMap((step) => linesOf(step, trace));
  if (trace !== undefined) lines.push(`// stored: ${JSON.stringify(trace.stored)}`);
  return lines.join('\n');
}

function linesOf(step: Step, trace: Trace | undefined): string[] {
  const inner = (body: Program) => indent(body.flatMap((child) => linesOf(child, trace)));
  const comment = trace === undefined ? '' : ` // #${step.id} ${outcomeOf(trace.spans[step.id])}`;
  switch (step.kind) {
    case 'delay':
      return [`await ${step.unit === 'ms' ? 'sleep' : 'microtasks'}(${step.length});`];
    case 'throw':
      return ["throw new Error('planned');"];
    case 'try':
      return ['try {', ...inner(step.body), '} catch {}'];
    case 'outside':
      return ['await outsideTransaction(async () => {', ...inner(step.body), '});'];
    case 'detached':
      return [`void ${STARTS[step.start]}(async () => {`, ...inner(step.body), '});'];
    case 'concurrent': {
      const branches = step.branches.flatMap((branch) => ['(async () => {', ...inner(branch), '})(),']);
      return [`await Promise.${step.via}([`, ...indent(branches), ']);'];
    }
    case 'scope': {
      const [before, after] = SCOPES[step.via](step.id);
      return [`await ${before}${comment}`, ...inner(step.body), `${after};`];
    }
    default:
      return [`await ${statementOf(step)};${comment}`];
  }
}

function statementOf(step: Statement): string {
  switch (step.kind) {
    case 'write':
      return WRITES[step.via](`row(${step.id})`);
    case 'bad-write':
      return WRITES[step.via](`invalidRow(${step.id})`);
    case 'read':
      return step.via === 'manager' ? 'manager.find(Row)' : 'rows.find()';
    case 'emit':
      return `outbox.emit(${step.via === 'manager' ? 'manager, ' : ''}event(${step.id}))`;
  }
}

function outcomeOf(span: Span | undefined): string {
  if (span === undefined) return 'not reached';
  if (span.end === NEVER) return `${span.start}.. never settled`;
  const callback = span.body === undefined ? '' : ` (callback ${span.body.start}..${span.body.end})`;
  const seen = span.seen === undefined ? '' : ` with [${span.seen.join(', ')}]`;
  const outcome = span.error === undefined ? `resolved${seen}` : `rejected: ${span.error.slice(0, 110)}`;
  return `${span.start}..${span.end}${callback} ${outcome}`;
}

function indent(lines: readonly string[]): string[] {
  return lines.map((line) => `  ${line}`);
}
