import { once } from 'node:events';
import { createServer, type IncomingMessage, type Server } from 'node:http';
import { type AddressInfo, connect, type Socket } from 'node:net';
import { pipeline } from 'node:stream';
import { onTestFinished } from 'vitest';

export interface ConnectProxy {
  readonly port: number;
  readonly requests: IncomingMessage[];
  behavior: 'tunnel' | 'hang' | 'close' | number;
}

/** Listens on loopback until the end of the test, and returns the port. */
export async function listenDuringTest(server: Server): Promise<number> {
  const sockets: Socket[] = [];
  server.on('connection', (socket) => sockets.push(socket));
  onTestFinished(() => {
    server.close();
    for (const socket of sockets) socket.destroy();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return (server.address() as AddressInfo).port; // it listens on TCP
}

/** Every tunnel leads to `targetPort` on loopback, whichever host was requested. */
export async function startConnectProxy(targetPort: number, server: Server = createServer()): Promise<ConnectProxy> {
  const proxy: ConnectProxy = { port: await listenDuringTest(server), requests: [], behavior: 'tunnel' };
  server.on('connect', (request, socket) => {
    proxy.requests.push(request);
    socket.on('error', () => undefined);
    if (proxy.behavior === 'close') socket.destroy();
    if (typeof proxy.behavior === 'number') socket.end(`HTTP/1.1 ${proxy.behavior} No\r\n\r\n`);
    if (proxy.behavior !== 'tunnel') return;
    socket.write('HTTP/1.1 200 OK\r\n\r\n');
    pipeline(socket, connect(targetPort, '127.0.0.1'), socket, () => undefined);
  });
  return proxy;
}
