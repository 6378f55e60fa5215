import { AsyncLocalStorage } from 'node:async_hooks';
import { EntityManager, type QueryRunner } from 'typeorm';
import { ConfigurationError, TransactionEndedError } from '../../errors/index.js';
import type { BoundTicket } from '../../transaction/index.js';

interface Frame {
  readonly effects: (() => void)[];
  readonly undos: (() => void)[];
  isEnded: boolean;
}

/** Replaces TransactionContext in unit tests. Effects apply when the outermost call resolves, or at once outside a call. */
export class MemoryTransactions {
  private readonly frames = new AsyncLocalStorage<Frame>();
  private readonly manager: EntityManager;

  constructor(manager: object = missingManager()) {
    this.manager = manager as EntityManager; // a mock has only the methods that its test needs
  }

  async run<T>(work: (manager: EntityManager) => Promise<T>): Promise<T> {
    const parent = this.openFrame();
    const frame: Frame = { effects: [], undos: [], isEnded: false };
    try {
      const result = await this.frames.run(frame, work, this.manager);
      for (const effect of frame.effects) applyIn(parent, effect);
      parent?.undos.push(...frame.undos);
      return result;
    } catch (error) {
      for (const undo of frame.undos.toReversed()) undo();
      throw error;
    } finally {
      frame.isEnded = true;
    }
  }

  onCommit(effect: () => void): void {
    applyIn(this.frames.getStore(), effect);
  }

  /** Sets or deletes an entry immediately, so that the transaction sees it, and restores it after a rollback. */
  write<V>(map: Map<string, V>, key: string, value: V | undefined): void {
    const set = (to: V | undefined): unknown => (to === undefined ? map.delete(key) : map.set(key, to));
    const previous = map.get(key);
    this.openFrame()?.undos.push(() => set(previous));
    set(value);
  }

  ticket(): BoundTicket {
    // The recording store runs no SQL, so it needs neither a runner nor `query`.
    return { onCommit: (effect) => this.onCommit(effect) } as BoundTicket;
  }

  enlist<T>(_runner: QueryRunner, work: () => Promise<T>): Promise<T> {
    return work();
  }

  current(): EntityManager | undefined {
    return this.openFrame() && this.manager;
  }

  joinable(): EntityManager | undefined {
    return this.current();
  }

  /** Any manager that a test passes counts as having a transaction. */
  isActive(): boolean {
    return true;
  }

  private openFrame(): Frame | undefined {
    const frame = this.frames.getStore();
    return frame?.isEnded ? undefined : frame;
  }
}

function applyIn(frame: Frame | undefined, effect: () => void): void {
  if (frame?.isEnded) {
    throw new TransactionEndedError(
      'The transaction has ended, and nothing was recorded. Await the call inside the decorated method or transaction.',
    );
  }
  if (frame === undefined) effect();
  else frame.effects.push(effect);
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
