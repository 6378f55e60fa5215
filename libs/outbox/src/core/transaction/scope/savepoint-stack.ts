/** A savepoint and the work done since it was set. A rollback of its parent also undoes it. */
export class Savepoint {
  /** Unrelated savepoints whose code wrote while this one was on top. Rolling this one back loses their writes. */
  readonly outsideWriters = new Set<Savepoint>();
  /** Code in this savepoint, or in a nested one, has sent a statement that may write. */
  hasWritten = false;
  /** Code in this savepoint, or in a nested one, has sent a statement that may have locked a row or changed a setting. */
  needsIsolation = false;
  /** The savepoint is no longer needed, but cannot be released while a newer one is in use. */
  isFinished = false;
  private rollback: { readonly cause: unknown } | undefined;

  constructor(
    readonly name: string,
    readonly parent?: Savepoint,
    /** For a savepoint that the application or TypeORM set: the savepoint of the scope that did so. */
    readonly setBy?: Savepoint,
  ) {}

  /** The rollback that covers this savepoint, if there was one. */
  get undone(): { readonly cause: unknown } | undefined {
    let savepoint: Savepoint | undefined = this;
    while (savepoint !== undefined && savepoint.rollback === undefined) savepoint = savepoint.parent;
    return savepoint?.rollback;
  }

  markUndone(cause: unknown): void {
    this.rollback ??= { cause };
  }

  noteWrite(): void {
    for (let savepoint: Savepoint | undefined = this; savepoint?.hasWritten === false; savepoint = savepoint.parent)
      savepoint.hasWritten = true;
  }

  noteNeedsIsolation(): void {
    for (let savepoint: Savepoint | undefined = this; savepoint !== undefined; savepoint = savepoint.parent)
      savepoint.needsIsolation = true;
  }

  contains(other: Savepoint): boolean {
    let savepoint: Savepoint | undefined = other;
    while (savepoint !== undefined && savepoint !== this) savepoint = savepoint.parent;
    return savepoint === this;
  }
}

const TYPEORM_SAVEPOINT = /^typeorm_(\d+)$/;

/**
 * The savepoints of one transaction, as the database has them. A rollback to a savepoint undoes every statement since,
 * including those of concurrent code. The stack records when that includes work which should have stayed, so that the
 * commit can be refused.
 */
export class SavepointStack {
  /** The whole transaction. */
  readonly root = new Savepoint('');
  /** True once a part of the transaction has been rolled back. */
  hasRolledBack = false;
  /** The first entry stands for the savepoints that were set before the library joined the transaction. */
  private readonly stack = [new Savepoint('', this.root, this.root)];
  private readonly losses: { readonly savepoint: Savepoint; readonly cause: unknown }[] = [];

  /** A rollback that undid work which had already been reported as successful. */
  get lostWork(): { readonly cause: unknown } | undefined {
    return this.losses.find(({ savepoint }) => savepoint.undone === undefined);
  }

  /** True if no savepoint that was set since the library joined the transaction is open. */
  get isEmpty(): boolean {
    return this.stack.length === 1;
  }

  hasUnfinishedAbove(savepoint: Savepoint): boolean {
    return this.above(savepoint).some(({ isFinished }) => !isFinished);
  }

  has(savepoint: Savepoint): boolean {
    return this.stack.includes(savepoint);
  }

  knows(name: string): boolean {
    return this.stack.some((savepoint) => savepoint.name === name);
  }

  named(name: string): Savepoint {
    return this.stack.findLast((savepoint, index) => savepoint.name === name || index === 0) ?? this.root;
  }

  /** The savepoint that covers a scope's next statement: the newest one that its code set manually, or its own. */
  currentSavepointOf(own: Savepoint): Savepoint {
    return this.stack.findLast(({ setBy }) => setBy === own) ?? own;
  }

  /** TypeORM's transaction depth before the nested transactions that are open above this savepoint, if there are any. */
  typeormDepthAt(savepoint: Savepoint): number | undefined {
    const nested = this.above(savepoint).find(({ name, isFinished }) => !isFinished && TYPEORM_SAVEPOINT.test(name));
    return nested && Number(TYPEORM_SAVEPOINT.exec(nested.name)?.[1]);
  }

  /** The oldest savepoint that can be released together with this one; undefined if a newer one is still in use. */
  releasableWith(savepoint: Savepoint): Savepoint | undefined {
    if (!this.has(savepoint)) return undefined;
    if (this.above(savepoint).some((newer) => !newer.isFinished && !savepoint.contains(newer))) return undefined;
    let index = this.stack.indexOf(savepoint);
    while (index > 1 && this.stack[index - 1]?.isFinished && this.stack[index - 1]?.setBy === undefined) index -= 1;
    return this.stack[index];
  }

  push(savepoint: Savepoint): void {
    this.stack.push(savepoint);
  }

  noteWrite(savepoint: Savepoint): void {
    savepoint.noteWrite();
    this.noteDependent(savepoint);
  }

  noteLoss(savepoint: Savepoint, cause: unknown): void {
    this.losses.push({ savepoint, cause });
  }

  /** Removes the savepoint and all newer ones. Their work now depends on the one below. */
  release(savepoint: Savepoint): void {
    for (const released of this.stack.splice(Math.max(this.stack.indexOf(savepoint), 1))) {
      for (const affected of [released, ...released.outsideWriters]) this.noteDependent(affected);
    }
  }

  /** Removes the savepoint and all newer ones, together with their work. */
  rollBack(savepoint: Savepoint, cause: unknown): void {
    this.hasRolledBack = true;
    for (const removed of this.stack.splice(this.stack.indexOf(savepoint))) {
      for (const affected of [removed, ...removed.outsideWriters]) {
        if (affected.undone === undefined) this.noteLoss(affected, cause);
      }
    }
  }

  /** `ROLLBACK TO` without `RELEASE`: the name stays, for a new and empty savepoint. */
  restart(savepoint: Savepoint): void {
    savepoint.markUndone(undefined);
    this.rollBack(savepoint, undefined);
    const empty = new Savepoint(savepoint.name, savepoint.parent, savepoint.setBy);
    empty.isFinished = TYPEORM_SAVEPOINT.test(savepoint.name); // TypeORM never uses it again
    this.push(empty);
  }

  private noteDependent(savepoint: Savepoint): void {
    const newest = this.stack.at(-1);
    if (newest !== undefined && !newest.contains(savepoint)) newest.outsideWriters.add(savepoint);
  }

  private above(savepoint: Savepoint): Savepoint[] {
    return this.stack.slice(this.stack.indexOf(savepoint) + 1);
  }
}
