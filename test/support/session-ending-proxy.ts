import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import type { TestDatabase } from './database.js';

export interface SessionEndingProxy {
  /** The database's URL, with this proxy as its host. */
  readonly url: string;
  /** Terminates the next session that becomes ready. Its client receives the response and the fatal error in one packet. */
  endNextSession(): void;
  /** Waits until every client has disconnected. */
  close(): Promise<void>;
}

const READY_FOR_QUERY = Buffer.from('Z\0\0\0\x05I', 'latin1');

export async function startSessionEndingProxy(database: TestDatabase): Promise<SessionEndingProxy> {
  const target = new URL(database.url);
  let isArmed = false;
  const server = createServer((client) => {
    const upstream = connect(Number(target.port), target.hostname);
    const held: Buffer[] = [];
    client.pipe(upstream);
    client.on('error', () => upstream.destroy());
    upstream.on('error', () => client.destroy());
    upstream.on('close', () => client.end(Buffer.concat(held)));
    upstream.on('data', async (packet: Buffer) => {
      if (held.length > 0) held.push(packet);
      else if (!isArmed || !packet.includes(READY_FOR_QUERY)) client.write(packet);
      else {
        isArmed = false;
        held.push(packet);
        await database.query(
          'select pg_terminate_backend(pid) from pg_stat_activity where datname = current_database() and client_port = $1',
          [upstream.localPort],
        );
      }
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const url = new URL(database.url);
  url.host = `127.0.0.1:${(server.address() as AddressInfo).port}`; // it listens on TCP
  return {
    url: url.href,
    endNextSession() {
      isArmed = true;
    },
    async close() {
      await once(server.close(), 'close');
    },
  };
}
