import { once } from 'node:events';
import { createServer, request } from 'node:http';
import type { AddressInfo } from 'node:net';
import { gate } from '../support/gate.js';

export interface ReverseProxy {
  /** Of the page, below a prefix that the application never sees. */
  readonly url: string;
  /** Responds to matching requests with an error page, until it is called without a pattern. */
  fail(pattern?: RegExp): void;
  /** Keeps matching requests waiting until the returned function is called. */
  hold(pattern: RegExp): () => void;
  close(): Promise<void>;
}

const PREFIX = '/tools/orders';

/** Removes a prefix and replaces `Host`, as an ingress does. */
export async function startReverseProxy(pageUrl: string): Promise<ReverseProxy> {
  const target = new URL(pageUrl);
  let failing: RegExp | undefined;
  let held: { pattern: RegExp; until: Promise<void> } | undefined;
  const server = createServer(async (incoming, response) => {
    const { url = '', method, headers } = incoming;
    if (held?.pattern.test(url)) await held.until;
    if (!url.startsWith(`${PREFIX}/`)) return response.writeHead(404).end();
    if (failing?.test(url)) return response.writeHead(502, { 'content-type': 'text/html' }).end('<h1>Bad Gateway</h1>');
    const options = {
      method,
      path: url.slice(PREFIX.length),
      headers: { ...headers, host: target.host },
      agent: false,
    };
    const outgoing = request(target.origin, options, (answer) => {
      answer.pipe(response.writeHead(answer.statusCode ?? 502, answer.headers));
    });
    response.on('close', () => outgoing.destroy());
    return incoming.pipe(outgoing.on('error', () => response.destroy()));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo; // it listens on TCP
  return {
    url: `http://127.0.0.1:${port}${PREFIX}${target.pathname}`,
    fail(pattern) {
      failing = pattern;
    },
    hold(pattern) {
      const { opened, open } = gate();
      held = { pattern, until: opened };
      return open;
    },
    async close() {
      server.closeAllConnections();
      await once(server.close(), 'close');
    },
  };
}
