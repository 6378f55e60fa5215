import { fork } from 'node:child_process';

export interface Child {
  /** The next message that it sends. Rejects when the process ends without one. */
  next(): Promise<unknown>;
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
    stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
  });
  const ended = new Promise<void>((resolve) => child.once('exit', () => resolve()));
  return {
    next: () =>
      Promise.race([
        new Promise((resolve) => child.once('message', resolve)),
        ended.then(() => {
          throw new Error(`the process "${program}" ended without a message`);
        }),
      ]),
    send: (message) => void child.send(message),
    onMessage: (listener) => void child.on('message', listener),
    stop: async () => {
      if (child.connected) child.disconnect();
      await ended;
    },
  };
}
