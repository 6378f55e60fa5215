import { Socket } from 'node:net';
import { setTimeout as wait } from 'node:timers/promises';
import type { SeededRandom } from '../../../support/seeded-random.js';

/** How long a statement has to itself. A slower one, such as one that waits for a lock, overlaps with those of the others. */
const TURN_MS = 4;

type Written = (error?: Error | null) => void;

/** The database connections of one process. While it has a task, each of its statements waits for `interleave()`. */
export class SteppedConnections {
  /** The statements that wait for their turn. */
  readonly waiting: (() => void)[] = [];
  isBusy = false;
  onChange = (): void => undefined;
  private readonly sockets = new Set<Socket>();
  private statementsLeft = Number.POSITIVE_INFINITY;
  private death = new AbortController();

  /** For the `stream` option of pg, which writes once for each statement. */
  readonly openSocket = (): Socket => {
    const socket = new Socket();
    const { _write, _writev } = socket;
    socket._write = (chunk, encoding, done) => this.send(() => _write.call(socket, chunk, encoding, done), done);
    socket._writev = (chunks, done) => this.send(() => _writev?.call(socket, chunks, done), done);
    this.sockets.add(socket.once('close', () => this.sockets.delete(socket)));
    return socket;
  };

  /**
   * Runs a task, and resolves with whether it was interrupted. After that many statements, all connections end and no further
   * statement is sent, which is how PostgreSQL sees a SIGKILL.
   */
  async run(task: (death: AbortSignal) => Promise<unknown>, statements: number): Promise<boolean> {
    const { signal } = this.death;
    this.isBusy = true;
    this.statementsLeft = statements;
    try {
      await task(signal);
    } catch (error) {
      if (!signal.aborted) throw error;
    } finally {
      this.isBusy = false;
      this.statementsLeft = Number.POSITIVE_INFINITY;
      for (const send of this.waiting.splice(0)) send();
      this.death = new AbortController();
      this.onChange();
    }
    return signal.aborted;
  }

  private send(write: () => void, done: Written): void {
    const takeTurn = (): void => {
      this.statementsLeft -= 1;
      if (this.statementsLeft >= 0) write();
      else this.die(done);
    };
    if (this.isBusy) this.waiting.push(takeTurn);
    else write();
    this.onChange();
  }

  private die(done: Written): void {
    this.death.abort();
    done(new Error('the process is dead'));
    for (const socket of this.sockets) socket.destroy();
  }
}

/** Lets the processes send their statements in a random order, until the work has ended. */
export async function interleave<Result>(
  processes: readonly SteppedConnections[],
  random: SeededRandom,
  work: Promise<Result>,
): Promise<Result> {
  let hasEnded = false;
  const ended = work.then(noteEnd, noteEnd);
  function noteEnd(): void {
    hasEnded = true;
  }
  const allWait = (): Promise<void> =>
    new Promise((resolve) => {
      const check = (): void => {
        if (processes.every(({ isBusy, waiting }) => !isBusy || waiting.length > 0)) setImmediate(resolve);
      };
      for (const process of processes) process.onChange = check;
      check();
    });
  let current: SteppedConnections | undefined;
  while (!hasEnded) {
    await Promise.race([allWait(), wait(TURN_MS), ended]);
    const ready = processes.filter(({ waiting }) => waiting.length > 0);
    // Several statements in a row let one process get far ahead of another.
    if (current === undefined || !ready.includes(current) || random.chance(0.3))
      current = ready[random.between(0, ready.length - 1)];
    current?.waiting.shift()?.();
  }
  return work;
}
