import { fork } from 'node:child_process';
import { readSync } from 'node:fs';

export interface Child {
  /** The next message that it sends. Rejects when the process ends without one. */
  next(): Promise<unknown>;
  /** Also resumes a process that has suspended itself. */
  send(message: object): void;
  /** Calls `listener` with every further message. */
  onMessage(listener: (message: unknown) => void): void;
  /** Disconnects it, and resolves when it is gone. */
  stop(): Promise<void>;
}

/**
 * Forks one of the programs in `processes`, without the arguments of this one.
 *
 * @param program Name of its file, without the ending.
 * @param execPath The Node binary; by default the one that runs this process.
 */
export function startProcess(
  program: string,
  args: readonly string[] = [],
  { execPath = process.execPath }: { readonly execPath?: string } = {},
): Child {
  const file = new URL(`../processes/${program}.js`, import.meta.url);
  const child = fork(file, args, {
    execPath,
    execArgv: ['--expose-gc'],
    stdio: ['pipe', 'inherit', 'inherit', 'ipc'],
  });
  child.stdin?.on('error', () => undefined); // the process has ended, which next() reports
  const ended = new Promise<void>((resolve) => child.once('exit', () => resolve()));
  return {
    next: () =>
      Promise.race([
        new Promise((resolve) => child.once('message', resolve)),
        ended.then(() => {
          throw new Error(`the process "${program}" ended without a message`);
        }),
      ]),
    send: (message) => {
      child.send(message);
      child.stdin?.write('.');
    },
    onMessage: (listener) => void child.on('message', listener),
    stop: async () => {
      if (child.connected) child.disconnect();
      child.stdin?.end();
      await ended;
    },
  };
}

/**
 * In a forked process: sends a message, and then blocks the thread, with all its timers, until the parent sends the next one.
 * Unlike SIGSTOP, this cannot outlast the parent, because the pipe closes however the parent ends.
 */
export function replyAndSuspend(message: unknown): void {
  process.send?.(message, () => readSync(0, Buffer.alloc(1)));
}
