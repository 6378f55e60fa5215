import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { createServer } from 'node:http';
import type { LookupFunction, Socket } from 'node:net';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { HttpTransport, type HttpTransportOptions } from 'nestjs-transactional-outbox/http';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { publishOne } from '../../core/transport/transport-events.js';
import { listenDuringTest, startConnectProxy } from '../../support/connect-proxy.js';

setFlagsFromString('--expose-gc');
const collectGarbage: () => void = runInNewContext('gc');

/** Longer than a test may take, so that no timeout can end a socket. */
const TIMEOUT_MS = 120_000;

function open(options: HttpTransportOptions): HttpTransport {
  const transport = new HttpTransport({ requireInbox: false, timeoutMs: TIMEOUT_MS, ...options });
  onTestFinished(() => transport.close());
  return transport;
}

/** The sockets that `net.connect()` creates from now on. */
function watchSockets(): WeakRef<Socket>[] {
  const sockets: WeakRef<Socket>[] = [];
  // The documented message of this channel.
  const note = (message: unknown): void => void sockets.push(new WeakRef((message as { socket: Socket }).socket));
  subscribe('net.client.socket', note);
  onTestFinished(() => void unsubscribe('net.client.socket', note));
  return sockets;
}

/** Accepts connections and never responds. Lists those that have sent something. */
async function startSilentServer(): Promise<{ port: number; callers: Socket[] }> {
  const callers: Socket[] = [];
  const server = createServer().removeAllListeners('connection');
  server.on('connection', (socket: Socket) => {
    socket.on('error', () => undefined).on('end', () => socket.destroy());
    socket.once('data', () => callers.push(socket));
  });
  return { port: await listenDuringTest(server), callers };
}

it('an open transport does not keep its closed sockets in memory', async () => {
  const server = createServer((_, response) => response.writeHead(204, { connection: 'close' }).end());
  const transport = open({ url: `http://127.0.0.1:${await listenDuringTest(server)}` });
  const sockets = watchSockets();
  for (let count = 0; count < 30; count += 1) expect(await publishOne(transport)).toEqual({ kind: 'delivered' });
  expect(sockets.length).toBeGreaterThanOrEqual(30);
  const countRetained = (): number => {
    collectGarbage();
    return sockets.filter((socket) => socket.deref() !== undefined).length;
  };
  // The client may still refer to its last connection.
  await expect.poll(countRetained).toBeLessThanOrEqual(1);
});

describe('close() ends a socket', () => {
  it('whose host name is being resolved', async () => {
    const lookup = vi.fn<LookupFunction>();
    const transport = open({ url: 'http://hooks.test', lookup });
    const sockets = watchSockets();
    const publishing = publishOne(transport);
    await expect.poll(() => lookup).toHaveBeenCalled();
    const connecting = sockets.map((socket) => socket.deref());
    await transport.close();
    expect(connecting.map((socket) => socket?.destroyed)).toEqual([true]);
    expect(await publishing).toEqual({ kind: 'held' });
  });

  it.each<[string, (port: number) => Promise<HttpTransportOptions>]>([
    ['during the TLS handshake', async (port) => ({ url: `https://127.0.0.1:${port}` })],
    [
      'that waits for a tunnel',
      async (port) => ({ url: `https://127.0.0.1:${port}`, proxy: `http://127.0.0.1:${port}` }),
    ],
    [
      'during the TLS handshake with a proxy',
      async (port) => ({ url: `https://127.0.0.1:${port}`, proxy: `https://127.0.0.1:${port}` }),
    ],
    [
      'during the TLS handshake in a tunnel',
      async (port) => ({
        url: `https://127.0.0.1:${port}`,
        proxy: `http://127.0.0.1:${(await startConnectProxy(port)).port}`,
      }),
    ],
  ])('%s', async (_, optionsFor) => {
    const { port, callers } = await startSilentServer();
    const transport = open(await optionsFor(port));
    const publishing = publishOne(transport);
    await expect.poll(() => callers).toHaveLength(1);
    await transport.close();
    await expect.poll(() => callers.map(({ destroyed }) => destroyed)).toEqual([true]);
    expect(await publishing).toEqual({ kind: 'held' });
  });
});
