import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';

export const ENDPOINTS = 1000;
/** Every twentieth endpoint is troubled. The first of them is also the one with half of the events. */
const TROUBLED_EVERY = 20;
const TROUBLES = ['slow', 'silent', 'gone', 'refused'] as const;
const SLOW_MS = 800;

export interface CustomerEndpoints {
  urlOf(endpoint: number): string;
  /** By event number, when its request reached an endpoint that is never troubled. */
  readonly arrivedAt: ReadonlyMap<number, number>;
  close(): Promise<void>;
}

export function isTroubled(endpoint: number): boolean {
  return endpoint % TROUBLED_EVERY === 0;
}

/** HTTP servers on loopback, one for each host. Without trouble, every endpoint responds 204 at once. */
export async function startEndpoints(options: { hosts: number; hasTrouble: boolean }): Promise<CustomerEndpoints> {
  const arrivedAt = new Map<number, number>();
  const troubleOf = (endpoint: number) =>
    options.hasTrouble && isTroubled(endpoint) ? TROUBLES[(endpoint / TROUBLED_EVERY) % TROUBLES.length] : undefined;
  const listen = async (): Promise<Server> => {
    const server = createServer({ keepAliveTimeout: 60_000 }, (request, response) => {
      const endpoint = Number(request.url?.slice(1));
      const trouble = troubleOf(endpoint);
      if (isTroubled(endpoint)) request.resume();
      else void text(request).then((body) => arrivedAt.set(JSON.parse(body).data.number, performance.now()));
      if (trouble === 'slow') setTimeout(() => response.writeHead(204).end(), SLOW_MS);
      else if (trouble !== 'silent') response.writeHead(trouble === 'gone' ? 404 : 204).end();
    });
    await once(server.listen(0, '127.0.0.1'), 'listening');
    return server;
  };
  const close = async (server: Server): Promise<void> => {
    server.closeAllConnections();
    await once(server.close(), 'close');
  };
  const portOf = (server: Server): number => (server.address() as AddressInfo).port;
  const servers = await Promise.all(Array.from({ length: options.hosts }, listen));
  const closed = await listen();
  const closedPort = portOf(closed);
  await close(closed);
  const ports = servers.map(portOf);
  return {
    arrivedAt,
    urlOf(endpoint) {
      const port =
        troubleOf(endpoint) === 'refused' ? closedPort : ports[Math.floor((endpoint * ports.length) / ENDPOINTS)];
      return `http://127.0.0.1:${port}/${endpoint}`;
    },
    close: async () => void (await Promise.all(servers.map(close))),
  };
}
