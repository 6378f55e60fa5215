import { createSocket } from 'node:dgram';
import dns from 'node:dns';
import { once } from 'node:events';
import { syncBuiltinESMExports } from 'node:module';
import type { LookupFunction } from 'node:net';
import { HttpTransport, type HttpTransportOptions } from 'nestjs-transactional-outbox/http';
import { expect, it, onTestFinished } from 'vitest';
import { publishOne } from '../../core/transport/transport-events.js';
import { startConnectProxy } from '../../support/connect-proxy.js';
import { eventually } from '../../support/eventually.js';
import { startRecordingServer } from '../../support/recording-server.js';

const NO_SUCH_NAME = 0x8183;

/**
 * A name server that ignores names with "dead" and knows no others. A test cannot point the system's resolver at it, so a
 * stand-in replaces that: it hangs for names with "dead" or "fickle", and finds the others as if in the hosts file.
 */
async function startNetwork() {
  const queries: string[] = [];
  const timers: NodeJS.Timeout[] = [];
  const server = createSocket('udp4', (query, { port, address }) => {
    queries.push(query.toString('latin1'));
    query.writeUInt16BE(NO_SUCH_NAME, 2);
    const respond = () => server.send(query, port, address);
    if (query.includes('slow')) timers.push(setTimeout(respond, 1200));
    else if (!/dead|localhost/.test(query.toString('latin1'))) respond();
  });
  await once(server.bind(0, '127.0.0.1'), 'listening');
  const hanging: { hostname: string; fail(): void }[] = [];
  const standIn: LookupFunction = (hostname, _, callback) => {
    if (/dead|fickle/.test(hostname)) hanging.push({ hostname, fail: () => callback(new Error('EAI_AGAIN'), '') });
    else setImmediate(callback, null, [{ address: '127.0.0.1', family: 4 }]);
  };
  const receiver = await startRecordingServer();
  const port = Number(new URL(receiver.url).port);
  const proxy = await startConnectProxy(port);
  const { lookup } = dns;
  const { Resolver } = dns.promises;
  class LocalResolver extends Resolver {
    constructor(options: dns.ResolverOptions) {
      super(options);
      this.setServers([`127.0.0.1:${server.address().port}`]);
    }
  }
  Object.assign(dns, { lookup: standIn });
  Object.assign(dns.promises, { Resolver: LocalResolver });
  syncBuiltinESMExports();
  const transports: HttpTransport[] = [];
  onTestFinished(async () => {
    await Promise.all([receiver, ...transports].map((one) => one.close()));
    for (const { fail } of hanging) fail();
    Object.assign(dns, { lookup });
    Object.assign(dns.promises, { Resolver });
    syncBuiltinESMExports();
    timers.forEach(clearTimeout);
    server.close();
  });
  const to = (host: string, options: Partial<HttpTransportOptions> = {}): HttpTransport => {
    const transport = new HttpTransport({
      url: () => `http://${host}:${port}`,
      ssrfGuard: { allow: ['127.0.0.1'] },
      ...options,
    });
    transports.push(transport);
    return transport;
  };
  return { queries, hanging, to, proxy: `http://proxy.test:${proxy.port}` };
}

it.each(['guarded', 'unguarded', 'proxied'] as const)(
  'dead name servers occupy one thread, and other names resolve meanwhile (%s)',
  async (kind) => {
    const { to, hanging, proxy } = await startNetwork();
    const options = { guarded: {}, unguarded: { ssrfGuard: false }, proxied: { proxy } }[kind];
    for (const host of ['a.dead.test', 'b.dead.test', 'c.dead.test']) {
      const transport = to(host, options);
      for (let message = 0; message < 5; message += 1) void publishOne(transport);
      transport.checkUrl(`http://new.${host}`).catch(() => undefined);
    }
    const healthy = to('healthy.test', options);
    expect(await publishOne(healthy)).toEqual({ kind: 'delivered' });
    await healthy.checkUrl('http://new.healthy.test');
    expect(hanging).toHaveLength(1);
  },
);

it('a name whose servers do not respond reaches the system resolver in its turn, unless its time is over', async () => {
  const { to, hanging, queries } = await startNetwork();
  void publishOne(to('a.dead.test'));
  await eventually(() => expect(hanging).toHaveLength(1));
  expect(queries).toEqual([]);
  const late = to('unused.test', { timeoutMs: 100 }).checkUrl('http://b.dead.test');
  void publishOne(to('c.dead.test'));
  await expect(late).rejects.toThrow('cannot be resolved');
  hanging.pop()?.fail();
  await eventually(() => expect(hanging).toMatchObject([{ hostname: 'c.dead.test' }]));
});

it('a name that passed the test query and then stalled does not get a second thread again', async () => {
  const { to, hanging } = await startNetwork();
  void publishOne(to('a.dead.test'));
  await publishOne(to('fickle.test', { timeoutMs: 2000 }));
  expect(hanging).toHaveLength(2);
  hanging.pop()?.fail();
  await publishOne(to('healthy.test'));
  void publishOne(to('fickle.test'));
  await publishOne(to('healthy.test'));
  expect(hanging).toHaveLength(1);
});

it.each(['slow.test', 'localhost'])(
  '%s resolves beside a dead name, although it gets no prompt response',
  async (host) => {
    const { to, hanging } = await startNetwork();
    void publishOne(to('a.dead.test'));
    await eventually(() => expect(hanging).toHaveLength(1));
    expect(await publishOne(to(host))).toEqual({ kind: 'delivered' });
  },
);
