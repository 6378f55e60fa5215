/** A transaction whose end the library sees: one that it has opened, or one of TypeORM's `transaction()`. */
export interface Opener {
  /** Callbacks that never reject, for the time when the connection has been released. Undefined from then on. */
  afterRelease: (() => Promise<void>)[] | undefined;
}

/** Runs the callbacks one at a time, in the order in which they were added. */
export async function runAfterRelease(opener: Opener): Promise<void> {
  const callbacks = opener.afterRelease ?? [];
  opener.afterRelease = undefined;
  for (const callback of callbacks) await callback();
}
