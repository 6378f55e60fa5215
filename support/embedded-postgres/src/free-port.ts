import { randomInt } from 'node:crypto';
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { createServer } from 'node:net';

/** Below the ports that Linux, macOS and Windows give to outgoing connections, so that none of those takes it. */
const FIRST_PORT = 20_000;
const LAST_PORT = 32_000;
const TRIES = 50;

/**
 * A TCP port of 127.0.0.1 that stays free before its server starts and while it restarts. Until this process ends, the
 * function does not return that port again, in this process or in another.
 */
export async function findFreePort(): Promise<number> {
  for (let tries = 0; tries < TRIES; tries += 1) {
    const port = randomInt(FIRST_PORT, LAST_PORT);
    if ((await reserve(port)) && (await isFree(port))) return port;
  }
  throw new Error(`no free port was found between ${FIRST_PORT} and ${LAST_PORT}.`);
}

/** Holds the UDP port of the same number as a lock, which the system releases when the process ends. */
async function reserve(port: number): Promise<boolean> {
  const socket = createSocket('udp4').unref();
  try {
    await once(socket.bind(port, '127.0.0.1'), 'listening');
    return true;
  } catch (error) {
    socket.close();
    // A machine that allows no UDP gets its ports without a reservation.
    return Object(error).code !== 'EADDRINUSE';
  }
}

async function isFree(port: number): Promise<boolean> {
  const server = createServer();
  try {
    server.listen(port, '127.0.0.1');
    await once(server, 'listening');
  } catch {
    return false; // `once` rejects with the error of a port that is taken, which is the question asked
  }
  server.close();
  await once(server, 'close');
  return true;
}
