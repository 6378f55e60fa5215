import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';

const SSL_REQUEST = 80_877_103;
const ACCEPTED = ['user', 'database', 'application_name', 'client_encoding'];

export interface StartupFilter {
  readonly url: string;
  /** The size in bytes of the longest Query or Parse message so far. */
  longestStatement(): number;
  close(): Promise<void>;
}

/** A TCP proxy without TLS that rejects startup parameters and replication connections with a fatal error, as RDS Proxy does. */
export async function startStartupFilter(
  targetUrl: string,
  { accepts = [] }: { readonly accepts?: readonly string[] } = {},
): Promise<StartupFilter> {
  const url = new URL(targetUrl);
  const target = { host: url.hostname, port: Number(url.port) };
  const sockets = new Set<Socket>();
  const isRejected = (name: string): boolean => !ACCEPTED.includes(name) && !accepts.includes(name);
  let longest = 0;

  const server = createServer({ noDelay: true }, (client) => {
    const upstream = connect({ ...target, noDelay: true });
    for (const socket of [client, upstream]) {
      sockets.add(socket);
      socket.on('error', () => client.destroy());
    }
    client.on('close', () => upstream.end());
    upstream.pipe(client);
    onMessages(client, (type, message) => {
      if (type === undefined && message.readInt32BE(4) === SSL_REQUEST) return void client.end('N');
      const rejected = type === undefined ? parametersOf(message).find(isRejected) : undefined;
      if (type === 'Q' || type === 'P') longest = Math.max(longest, message.length);
      if (rejected === undefined) upstream.write(message);
      else client.end(fatalError(`Feature not supported: the option ${rejected}.`));
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  url.port = String((server.address() as AddressInfo).port); // it listens on TCP
  return {
    url: url.href,
    longestStatement: () => longest,
    async close() {
      for (const socket of sockets) socket.destroy();
      await once(server.close(), 'close');
    },
  };
}

/** The first message is the startup packet, which has no type. */
function onMessages(client: Socket, listener: (type: string | undefined, message: Buffer) => void): void {
  let pending = Buffer.alloc(0);
  let typeBytes = 0;
  client.on('data', (chunk: Buffer) => {
    pending = Buffer.concat([pending, chunk]);
    while (pending.length >= typeBytes + 4) {
      const end = typeBytes + pending.readInt32BE(typeBytes);
      if (pending.length < end) return;
      listener(typeBytes === 0 ? undefined : pending.toString('latin1', 0, 1), pending.subarray(0, end));
      pending = pending.subarray(end);
      typeBytes = 1;
    }
  });
}

function parametersOf(startup: Buffer): string[] {
  const namesAndValues = startup.subarray(8).toString().split('\0');
  return namesAndValues.filter((text, index) => index % 2 === 0 && text !== '');
}

function fatalError(text: string): Buffer {
  const message = Buffer.from(`E\0\0\0\0SFATAL\0C0A000\0M${text}\0\0`);
  message.writeInt32BE(message.length - 1, 1);
  return message;
}
