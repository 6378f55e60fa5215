/** A part of a transaction that can be rolled back. It is undone together with the part that it was started in. */
export class Savepoint {
  /** Parts outside this one that wrote while it was the newest savepoint. */
  readonly intruders = new Set<Savepoint>();
  /** This part, or one inside it, has sent a statement that may write. */
  hasWritten = false;
  /** This part, or one inside it, has sent a statement that may have locked a row or changed a setting. */
  needsIsolation = false;
  /** Nobody will roll back to it any more, but a newer savepoint has kept it on the stack. */
  isFinished = false;
  private rollback: { readonly cause: unknown } | undefined;

  constructor(
    readonly name: string,
    readonly parent?: Savepoint,
    /** For a savepoint that the application or TypeORM set: the savepoint of the scope that did so. */
    readonly setBy?: Savepoint,
  ) {}

  /** The rollback that covers this part, if there was one. */
  get undone(): { readonly cause: unknown } | undefined {
    let part: Savepoint | undefined = this;
    while (part !== undefined && part.rollback === undefined) part = part.parent;
    return part?.rollback;
  }

  markUndone(cause: unknown): void {
    this.rollback ??= { cause };
  }

  noteWrite(): void {
    for (let part: Savepoint | undefined = this; part?.hasWritten === false; part = part.parent) part.hasWritten = true;
  }

  noteNeedsIsolation(): void {
    for (let part: Savepoint | undefined = this; part !== undefined; part = part.parent) part.needsIsolation = true;
  }

  contains(other: Savepoint): boolean {
    let part: Savepoint | undefined = other;
    while (part !== undefined && part !== this) part = part.parent;
    return part === this;
  }
}

const TYPEORM_SAVEPOINT = /^typeorm_(\d+)$/;

/**
 * The savepoints of one transaction, as the database has them. A rollback to a savepoint undoes every statement since,
 * whoever ran it. The stack records when that includes work which should have stayed, so that the commit can be refused.
 */
export class SavepointStack {
  /** The whole transaction. */
  readonly root = new Savepoint('');
  /** The first entry stands for the savepoints that were set before the library joined the transaction. */
  private readonly stack = [new Savepoint('', this.root, this.root)];
  private readonly losses: { readonly part: Savepoint; readonly cause: unknown }[] = [];

  /** A rollback that removed work which counts as done. */
  get lostWork(): { readonly cause: unknown } | undefined {
    return this.losses.find(({ part }) => part.undone === undefined);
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

  /** The part that a statement of a scope belongs to: the newest savepoint that it set by hand, or its own. */
  currentPartOf(own: Savepoint): Savepoint {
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

  noteWrite(part: Savepoint): void {
    part.noteWrite();
    this.noteDependent(part);
  }

  noteLoss(part: Savepoint, cause: unknown): void {
    this.losses.push({ part, cause });
  }

  /** Removes the savepoint and all newer ones. Their work now depends on the one below. */
  release(savepoint: Savepoint): void {
    for (const released of this.stack.splice(Math.max(this.stack.indexOf(savepoint), 1))) {
      for (const part of [released, ...released.intruders]) this.noteDependent(part);
    }
  }

  /** Removes the savepoint and all newer ones, together with their work. */
  rollBack(savepoint: Savepoint, cause: unknown): void {
    for (const removed of this.stack.splice(this.stack.indexOf(savepoint))) {
      for (const part of [removed, ...removed.intruders]) {
        if (part.undone === undefined) this.noteLoss(part, cause);
      }
    }
  }

  /** `ROLLBACK TO` without `RELEASE`: the name stays, for a new and empty part. */
  restart(savepoint: Savepoint): void {
    savepoint.markUndone(undefined);
    this.rollBack(savepoint, undefined);
    const empty = new Savepoint(savepoint.name, savepoint.parent, savepoint.setBy);
    empty.isFinished = TYPEORM_SAVEPOINT.test(savepoint.name); // TypeORM never uses it again
    this.push(empty);
  }

  private noteDependent(part: Savepoint): void {
    const newest = this.stack.at(-1);
    if (newest !== undefined && !newest.contains(part)) newest.intruders.add(part);
  }

  private above(savepoint: Savepoint): Savepoint[] {
    return this.stack.slice(this.stack.indexOf(savepoint) + 1);
  }
}
