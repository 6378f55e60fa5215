/** A program is the body of an async function. Each step runs at most once, and stores its `id` if it stores anything. */
export type Program = readonly Step[];

export type Step = Statement | Scope | Block | Concurrent | Detached | Delay | Throw;

/** The ways to send a statement without a manager. They use the transaction of the enclosing call. */
export const AMBIENT_WRITES = ['save', 'cascade', 'insert', 'query', 'query-builder', 'root-manager'] as const;
/** The ways to send a statement with the manager of the innermost scope. */
export const MANAGER_WRITES = [
  'manager',
  'manager-cascade',
  'manager-query',
  'manager-repository',
  'proxy',
  'derived',
] as const;

export type WriteVia = (typeof AMBIENT_WRITES)[number] | (typeof MANAGER_WRITES)[number];

export type Statement =
  /** A `bad-write` violates a constraint. In a cascade, only its second row does. */
  | { readonly id: number; readonly kind: 'write' | 'bad-write'; readonly via: WriteVia }
  | { readonly id: number; readonly kind: 'read' | 'emit'; readonly via: 'ambient' | 'manager' };

export type ScopeVia =
  | 'emits-event'
  | 'emits-event-with-manager'
  | 'outbox-transaction'
  | 'inbox'
  | 'inbox-with-manager'
  | 'data-source-transaction'
  | 'manager-transaction'
  | 'query-runner';

/** Opens or joins a transaction. Its body has a manager, except in `emits-event`. */
export interface Scope {
  readonly id: number;
  readonly kind: 'scope';
  readonly via: ScopeVia;
  readonly body: Program;
}

/** A `try` with an empty `catch`, or `outsideTransaction()`. */
export interface Block {
  readonly id: number;
  readonly kind: 'try' | 'outside';
  readonly body: Program;
}

export interface Concurrent {
  readonly id: number;
  readonly kind: 'concurrent';
  readonly via: 'all' | 'allSettled' | 'race';
  readonly branches: readonly Program[];
}

/** Work that is not awaited. `start` makes it late regardless of the machine's speed. */
export interface Detached {
  readonly id: number;
  readonly kind: 'detached';
  /** `last`: when nothing else is running. */
  readonly start: 'now' | 'after-body' | 'after-scope' | 'after-outermost' | 'last';
  readonly body: Program;
}

export interface Delay {
  readonly id: number;
  readonly kind: 'delay';
  readonly unit: 'ms' | 'microtasks';
  readonly length: number;
}

export interface Throw {
  readonly id: number;
  readonly kind: 'throw';
}

export function bodiesOf(step: Step): readonly Program[] {
  if (step.kind === 'concurrent') return step.branches;
  return 'body' in step ? [step.body] : [];
}

export function allSteps(program: Program): Step[] {
  return program.flatMap((step) => [step, ...bodiesOf(step).flatMap(allSteps)]);
}

export function usesManager({ via }: Statement | Scope): boolean {
  const others = ['emits-event-with-manager', 'inbox-with-manager', 'manager-transaction'];
  return [...MANAGER_WRITES, ...others].includes(via);
}

export function isCascade({ via }: Statement | Scope): boolean {
  return via === 'cascade' || via === 'manager-cascade';
}

export function isSave(step: Statement | Scope): boolean {
  return step.via === 'save' || step.via === 'manager-repository' || isCascade(step);
}

export function isEmitsEvent({ via }: Statement | Scope): boolean {
  return via === 'emits-event' || via === 'emits-event-with-manager';
}

export function isInbox({ via }: Statement | Scope): boolean {
  return via === 'inbox' || via === 'inbox-with-manager';
}
