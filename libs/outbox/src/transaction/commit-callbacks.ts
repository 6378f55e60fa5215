const SAVEPOINT_COMMAND =
  /^\s*(savepoint|release|rollback(?:\s+(?:work|transaction))?\s+to)\s+(?:savepoint\s+)?(?:"((?:[^"]|"")+)"|([^\s;]+))/i;
const ROLLBACK = /^\s*(rollback|abort)\b/i;

/** The callbacks that wait for one transaction to commit. A rollback removes those of the work that it undoes. */
export class CommitCallbacks {
  readonly waiting = new Set<() => void>();
  /** Savepoints set since the first callback, with the number of callbacks at that time. */
  private readonly savepoints: { readonly name: string; readonly size: number }[] = [];

  /** Takes note of SQL that succeeded in the transaction. */
  follow(sql: string): void {
    if (!SAVEPOINT_COMMAND.test(sql) && !ROLLBACK.test(sql)) return;
    for (const statement of sql.split(';')) this.followStatement(statement);
  }

  private followStatement(statement: string): void {
    const [, command, quoted, bare = ''] = SAVEPOINT_COMMAND.exec(statement) ?? [];
    const name = quoted ?? bare.toLowerCase();
    // -1 stands for a savepoint that precedes every callback, or for the whole transaction.
    const index = this.savepoints.findLastIndex((savepoint) => savepoint.name === name);
    if (ROLLBACK.test(statement)) {
      for (const callback of [...this.waiting].slice(this.savepoints[index]?.size ?? 0)) this.waiting.delete(callback);
      this.savepoints.length = index + 1;
    } else if (command?.toLowerCase() === 'release') this.savepoints.length = Math.max(index, 0);
    else if (command !== undefined) this.savepoints.push({ name, size: this.waiting.size });
  }
}
