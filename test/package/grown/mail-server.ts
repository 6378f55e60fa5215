import { createRequire } from 'node:module';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { onTestFinished } from 'vitest';

/** Runs the `smtp-server` that is installed in `folder` until the test ends. */
export async function startMailServer(folder: string, port: number): Promise<{ readonly mails: string[] }> {
  const { SMTPServer } = createRequire(join(folder, 'package.json'))('smtp-server');
  const mails: string[] = [];
  const server = new SMTPServer({
    disabledCommands: ['AUTH', 'STARTTLS'],
    disableReverseLookup: true,
    closeTimeout: 1,
    socketTimeout: 600_000,
    onData(stream: Readable, _session: unknown, done: (error?: Error) => void): void {
      text(stream).then((mail) => {
        mails.push(mail);
        done();
      }, done);
    },
  });
  server.on('error', () => undefined); // A client that gives up resets its connection.
  await new Promise((resolve) => server.listen(port, '127.0.0.1', resolve));
  onTestFinished(() => new Promise((resolve) => server.close(resolve)));
  return { mails };
}
