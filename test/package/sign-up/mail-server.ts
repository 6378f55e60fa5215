import { createRequire } from 'node:module';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { onTestFinished } from 'vitest';

type Done = (error?: Error) => void;

interface Behavior {
  /** The text of a 550 response to `RCPT TO`, by address. */
  readonly rejections?: Readonly<Record<string, string>>;
  /** Takes the first mail, but never confirms it. */
  readonly hangsOnce?: boolean;
}

export interface MailServer {
  /** The address of each `RCPT TO`. */
  readonly recipients: string[];
  readonly mails: string[];
  connections(): number;
  /** Drops the connections without a response. */
  disconnect(): void;
}

/** Runs the `smtp-server` that is installed in `folder` until the test ends. */
export async function startMailServer(folder: string, port: number, behavior: Behavior = {}): Promise<MailServer> {
  const { SMTPServer } = createRequire(join(folder, 'package.json'))('smtp-server');
  const recipients: string[] = [];
  const mails: string[] = [];
  const server = new SMTPServer({
    disabledCommands: ['AUTH', 'STARTTLS'],
    disableReverseLookup: true,
    closeTimeout: 1,
    socketTimeout: 600_000,
    onRcptTo({ address }: { address: string }, _session: unknown, done: Done): void {
      recipients.push(address);
      const rejection = behavior.rejections?.[address];
      done(rejection === undefined ? undefined : Object.assign(new Error(rejection), { responseCode: 550 }));
    },
    onData(stream: Readable, _session: unknown, done: Done): void {
      text(stream).then((mail) => {
        mails.push(mail);
        if (!behavior.hangsOnce || mails.length > 1) done();
      }, done);
    },
  });
  server.on('error', () => undefined); // A client that gives up resets its connection.
  await new Promise((resolve) => server.listen(port, '127.0.0.1', resolve));
  onTestFinished(() => new Promise((resolve) => server.close(resolve)));
  return {
    recipients,
    mails,
    connections: () => server.connections.size,
    disconnect(): void {
      for (const connection of server.connections) connection.close();
    },
  };
}
