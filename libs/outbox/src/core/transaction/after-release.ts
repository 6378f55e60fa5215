/** A transaction whose end the library sees: one that it has opened, or one of TypeORM's `transaction()`. */
export interface Opener {
  /** Callbacks that never reject, for the time when the connection has been released. Undefined from then on. */
  afterRelease: (() => Promise<void>)[] | undefined;
}

/** Runs the callbacks one at a time, in the order in which they were added. Returns undefined if there are none. */
export function runAfterRelease(opener: Opener): Promise<void> | undefined {
  const callbacks = opener.afterRelease ?? [];
  opener.afterRelease = undefined;
  return callbacks.length === 0 ? undefined : runInOrder(callbacks);
}

async function runInOrder(callbacks: readonly (() => Promise<void>)[]): Promise<void> {
  for (const callback of callbacks) await callback();
}
