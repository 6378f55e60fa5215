import { setImmediate as nextTurnOfEventLoop } from 'node:timers/promises';
import { EntityManager, type QueryRunner } from 'typeorm';
import { ConfigurationError, TransactionEndedError } from '../../core/support/errors.js';
import { memoryTransaction } from '../../core/transaction/after-commit.js';
import { TransactionLocal } from '../../core/transaction/ambient-context.js';
import { logUnawaited, onUnhandled } from '../../core/transaction/scope/unhandled-rejections.js';
import type { EmitClient } from '../../core/transaction/transaction-context.js';
import { rolledBackError } from '../../core/transaction/transaction-errors.js';

interface Frame {
  readonly effects: (() => void)[];
  readonly undos: (() => void)[];
  /** The callbacks of `afterCommit()`. All frames of a transaction share the list. */
  readonly callbacks: (() => Promise<void>)[];
  readonly parent: Frame | undefined;
  /** Calls and emits that the frame waits for before it ends. */
  readonly pending: Promise<unknown>[];
  state: 'open' | 'succeeded' | 'failed';
  /** The error of an emit that nothing has handled. */
  failure?: { readonly error: unknown };
}

/** Replaces TransactionContext in unit tests. Effects apply when the outermost call resolves, or at once outside a call. */
export class MemoryTransactions {
  private readonly frames = new TransactionLocal<Frame>();
  private readonly manager: EntityManager;
  private emitsEnded: Promise<void> = Promise.resolve();

  constructor(manager: object = missingManager()) {
    this.manager = manager as EntityManager; // a mock has only the methods that its test needs
  }

  async run<T>(work: (manager: EntityManager) => Promise<T>): Promise<T> {
    this.rejectIfRolledBack();
    return this.awaitedByFrame(this.runInFrame(work));
  }

  onCommit(effect: () => void): void {
    this.rejectIfRolledBack();
    const frame = this.openFrame();
    if (frame !== undefined) frame.effects.push(effect);
    else if (this.frames.getStore() === undefined) effect();
    else {
      throw new TransactionEndedError(
        'The transaction has ended, and nothing was recorded. Await the call inside the decorated method or transaction.',
      );
    }
  }

  /** Sets or deletes an entry immediately, so that the transaction sees it, and restores it after a rollback. */
  write<V>(map: Map<string, V>, key: string, value: V | undefined): void {
    const set = (to: V | undefined): unknown => (to === undefined ? map.delete(key) : map.set(key, to));
    const previous = map.get(key);
    this.openFrame()?.undos.push(() => set(previous));
    set(value);
  }

  withEmitClient<T>(_manager: unknown, _caller: string, store: (client: EmitClient) => Promise<T>): Promise<T> {
    this.rejectIfRolledBack();
    const earlier = this.emitsEnded;
    const stored = store(this.client(earlier));
    this.emitsEnded = Promise.allSettled([earlier, stored]).then(() => undefined);
    return this.trackEmit(stored);
  }

  rejectEmit(error: unknown): Promise<never> {
    return this.trackEmit(Promise.reject(error));
  }

  async withLastEmitClient<T>(store: (client: EmitClient) => Promise<T>): Promise<T> {
    await finishPending(this.openFrame());
    return store(this.client(this.emitsEnded));
  }

  enlist<T>(_runner: QueryRunner, work: () => Promise<T>): Promise<T> {
    return work();
  }

  current(): EntityManager | undefined {
    return this.openFrame() && this.manager;
  }

  rejectIfRolledBack(): void {
    if (isRolledBack(this.frames.getStore())) throw rolledBackError();
  }

  /** Any manager that a test passes counts as having a transaction. */
  isActive(): boolean {
    return true;
  }

  requireActive(): void {
    this.rejectIfRolledBack();
  }

  private async runInFrame<T>(work: (manager: EntityManager) => Promise<T>): Promise<T> {
    const parent = this.openFrame();
    const frame: Frame = {
      effects: [],
      undos: [],
      callbacks: parent?.callbacks ?? [],
      parent,
      pending: [],
      state: 'open',
    };
    try {
      const result = await this.frames.run(frame, () =>
        memoryTransaction.run(
          (callback) => this.postpone(callback),
          () => work(this.manager),
        ),
      );
      while (frame.pending.length > 0) await finishPending(frame);
      this.rejectIfRolledBack();
      if (frame.failure !== undefined) throw frame.failure.error;
      frame.state = 'succeeded';
      if (parent === undefined) for (const effect of frame.effects) effect();
      parent?.effects.push(...frame.effects);
      parent?.undos.push(...frame.undos);
      if (parent === undefined) for (const callback of frame.callbacks) await callback();
      return result;
    } catch (error) {
      frame.state = 'failed';
      for (const undo of frame.undos.toReversed()) undo();
      throw error;
    }
  }

  private postpone(callback: () => Promise<void>): boolean {
    const frame = this.frames.getStore();
    const open = this.openFrame();
    open?.callbacks.push(async () => (isRolledBack(frame) ? undefined : callback()));
    return open !== undefined || isRolledBack(frame);
  }

  private trackEmit<T>(emit: Promise<T>): Promise<T> {
    const frame = this.openFrame();
    const failIfUnhandled = (error: unknown): Promise<void> => {
      onUnhandled(error, () => {
        if (frame?.state !== 'open') return false;
        frame.failure ??= { error };
        logUnawaited(error);
        return true;
      });
      return nextTurnOfEventLoop(); // Node reports unhandled rejections before it
    };
    frame?.pending.push(emit.catch(failIfUnhandled));
    return emit.then();
  }

  private awaitedByFrame<T>(work: Promise<T>): Promise<T> {
    this.openFrame()?.pending.push(Promise.allSettled([work]));
    return work.then();
  }

  private client(earlierEmits: Promise<void>): EmitClient {
    // The recording store runs no SQL, so it needs neither a runner nor `query`.
    return { onCommit: (effect) => this.onCommit(effect), waitForEarlierEmits: () => earlierEmits } as EmitClient;
  }

  private openFrame(): Frame | undefined {
    let frame = this.frames.getStore();
    while (frame?.state === 'succeeded') frame = frame.parent;
    return frame?.state === 'open' ? frame : undefined;
  }
}

function isRolledBack(frame: Frame | undefined): boolean {
  return frame !== undefined && (frame.state === 'failed' || isRolledBack(frame.parent));
}

async function finishPending(frame: Frame | undefined): Promise<void> {
  await Promise.all(frame?.pending.splice(0) ?? []);
}

function missingManager(): object {
  const methods = Object.getOwnPropertyNames(EntityManager.prototype).filter((name) => name !== 'constructor');
  const failing = (name: string) => (): never => {
    throw new ConfigurationError(
      `EntityManager.${name}() was called in a test without a database. Pass a mock as "manager" to OutboxTestingModule.forRoot() or RecordingOutbox.`,
    );
  };
  return Object.fromEntries(methods.map((name) => [name, failing(name)]));
}
