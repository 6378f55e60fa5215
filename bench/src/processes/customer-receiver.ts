import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';

/**
 * Responds with 204, and sends its port to the process that forked it. After the message `{ count, watched }`, it sends
 * `ready`, then `watched` when that path is first requested, and `all` when `count` different webhooks have arrived.
 */
let expected: { count?: number; watched?: string } = {};
const ids = new Set<unknown>();

const server = createServer({ keepAliveTimeout: 60_000 }, (request, response) => {
  request.resume().once('end', () => response.writeHead(204).end());
  if (request.url === expected.watched) {
    expected.watched = undefined;
    process.send?.('watched');
  }
  if (ids.add(request.headers['webhook-id']).size === expected.count) process.send?.('all');
});
server.listen(0, '127.0.0.1', () => process.send?.((server.address() as AddressInfo).port));
process.on('message', (message: typeof expected) => {
  expected = message;
  ids.clear();
  process.send?.('ready');
});
process.once('disconnect', () => process.exit());
