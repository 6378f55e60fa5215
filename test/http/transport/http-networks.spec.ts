import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer as createHttpServer } from 'node:http';
import { createServer, type ServerOptions } from 'node:https';
import type { LookupFunction } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { inspect } from 'node:util';
import { type HttpAttempt, HttpTransport, type HttpTransportOptions } from 'nestjs-transactional-outbox/http';
import { afterAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { publishOne } from '../../core/transport/transport-events.js';
import { loadExample } from '../../docs/load-example.js';
import { listenDuringTest, startConnectProxy } from '../../support/connect-proxy.js';
import { eventually } from '../../support/eventually.js';
import { startRecordingServer } from '../../support/recording-server.js';

const directory = mkdtempSync(join(tmpdir(), 'outbox-tls-'));
afterAll(() => rmSync(directory, { recursive: true }));

function selfSigned(name: string, altNames: string): { cert: Buffer; key: Buffer } {
  const args = `req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=${name} -addext subjectAltName=${altNames} -keyout ${name}.key -out ${name}.crt`;
  execFileSync('openssl', args.split(' '), { cwd: directory, stdio: 'pipe' });
  return { cert: readFileSync(join(directory, `${name}.crt`)), key: readFileSync(join(directory, `${name}.key`)) };
}

const client = selfSigned('tls', 'DNS:client.test');
const receiver = selfSigned('receiver', 'DNS:hooks.test,IP:127.0.0.1');
const other = selfSigned('other', 'DNS:proxy.test');
writeFileSync(join(directory, 'ca.crt'), receiver.cert);
const tls = { ...client, ca: [receiver.cert, other.cert] };
const lookup: LookupFunction = (_, __, callback) => setImmediate(callback, null, [{ address: '127.0.0.1', family: 4 }]);

function startReceiver(options: ServerOptions = {}, status = 204, type = 'text/html'): Promise<number> {
  return listenDuringTest(
    createServer({ ...receiver, ca: client.cert, requestCert: true, ...options }, (_, response) => {
      response.writeHead(status, { 'content-type': type }).end();
    }),
  );
}

function open(options: HttpTransportOptions | HttpTransport): HttpTransport {
  const transport =
    options instanceof HttpTransport ? options : new HttpTransport({ lookup, tls, requireInbox: false, ...options });
  onTestFinished(() => transport.close());
  return transport;
}

describe('client certificates', () => {
  it('the documented setup delivers to a receiver that requires a client certificate', async () => {
    const { withCertificate } = await loadExample<{ withCertificate(url: string, directory: string): HttpTransport }>(
      'transports/http.md',
      'Client certificates',
    );
    expect(await publishOne(open(withCertificate(`https://127.0.0.1:${await startReceiver()}`, directory)))).toEqual({
      kind: 'delivered',
    });
  });

  it.each(['TLSv1.2', 'TLSv1.3'] as const)(
    'a request with a missing or untrusted certificate is retried with %s',
    async (maxVersion) => {
      const url = `https://127.0.0.1:${await startReceiver({ maxVersion })}`;
      for (const identity of [{}, other]) {
        // A handshake that fails sends nothing. A server can also reject the certificate after the request was sent.
        expect(await publishOne(open({ url, tls: { ...identity, ca: tls.ca } }))).toMatchObject({
          kind: expect.stringMatching(maxVersion === 'TLSv1.3' ? /^retry$/ : /^(retry|unreachable)$/),
          error: expect.stringMatching(/cannot be reached|client certificate may be missing/),
        });
      }
    },
  );

  it.each([
    ['text/html', 'retry'],
    ['application/json', 'dead'],
  ])('a 400 response with %s has the outcome "%s", unless classify overrides it', async (type, kind) => {
    const url = `https://127.0.0.1:${await startReceiver({}, 400, type)}`;
    expect(await publishOne(open({ url }))).toMatchObject({ kind });
    const outcome = { kind: 'retry', error: 'custom' } as const;
    expect(await publishOne(open({ url, classify: () => outcome }))).toEqual(outcome);
  });
});

describe('a proxy', () => {
  it('gets Proxy-Authorization in the documented setup, and that header does not reach the receiver', async () => {
    const server = await startRecordingServer();
    onTestFinished(() => server.close().finally(vi.unstubAllEnvs));
    const proxy = await startConnectProxy(Number(new URL(server.url).port));
    vi.stubEnv('EGRESS_PROXY', `http://me:p%40ss@127.0.0.1:${proxy.port}`);
    const { throughProxy } = await loadExample<{ throughProxy(url: string): HttpTransport }>(
      'transports/http.md',
      'Proxy',
    );
    expect(await publishOne(open(throughProxy(server.url)))).toEqual({ kind: 'delivered' });
    expect(proxy.requests[0]?.headers['proxy-authorization']).toBe(`Basic ${btoa('me:p@ss')}`);
    expect(inspect(server.requests)).not.toContain('authorization');
  });

  it.each([
    [false, 'delivered', ['hooks.test']],
    [{ allow: ['hooks.test'] }, 'delivered', ['hooks.test']],
    [{ allow: ['127.0.0.1'] }, 'delivered', ['127.0.0.1']],
    [true, 'dead', []],
  ])('an HTTPS proxy with ssrfGuard %j gives the outcome "%s" and tunnels to %j', async (ssrfGuard, kind, hosts) => {
    const port = await startReceiver();
    const proxy = await startConnectProxy(port, createServer(other));
    const transport = open({
      url: () => `https://hooks.test:${port}`,
      proxy: `https://proxy.test:${proxy.port}`,
      ssrfGuard,
    });
    expect(await publishOne(transport)).toMatchObject({ kind });
    expect(proxy.requests.map(({ url }) => url)).toEqual(hosts.map((host) => `${host}:${port}`));
  });

  it("does not prevent the receiver's certificate from being checked against the host name in the url", async () => {
    const port = await startReceiver();
    const proxy = `http://127.0.0.1:${(await startConnectProxy(port)).port}`;
    const outcome = await publishOne(
      open({ url: `https://wrong.test:${port}`, proxy, ssrfGuard: { allow: ['127.0.0.1'] } }),
    );
    expect(outcome).toMatchObject({ kind: 'unreachable', error: expect.stringContaining('ALTNAME') });
  });

  it.each([407, 502, 'close', 'hang'] as const)('counts as an outage if it fails with %s', async (behavior) => {
    const port = await startReceiver();
    const proxy = await startConnectProxy(port);
    proxy.behavior = behavior;
    const transport = open({
      url: `https://127.0.0.1:${port}`,
      proxy: `http://me:hunter2@127.0.0.1:${proxy.port}`,
      timeoutMs: 1000,
    });
    const outcome = await publishOne(transport);
    expect(outcome.kind).toBe('unreachable');
    expect(inspect([outcome, transport], { depth: 9 })).not.toContain('hunter2');
    proxy.behavior = 'tunnel';
    await eventually(async () => expect(await publishOne(transport)).toEqual({ kind: 'delivered' }));
  });
});

describe('onAttempt', () => {
  async function attempt(options: HttpTransportOptions) {
    const attempts: HttpAttempt[] = [];
    const outcome = await publishOne(open({ ...options, onAttempt: (_, one) => attempts.push(one) }));
    expect(attempts).toHaveLength(1);
    return { ...attempts[0], isOwnFault: outcome.kind === 'unreachable' && outcome.isOwnFault === true };
  }

  /** Responds to the first bytes of a connection with `text` and closes it, or stays silent without one. */
  async function rawHost(text?: string): Promise<string> {
    const server = createHttpServer().removeAllListeners('connection');
    server.on('connection', (socket) =>
      socket.on('error', () => undefined).once('data', () => text && socket.end(text)),
    );
    return `hooks.test:${await listenDuringTest(server)}`;
  }

  async function closedUrl(): Promise<string> {
    const server = await startRecordingServer();
    await server.close();
    return server.url.replace('127.0.0.1', 'hooks.test');
  }

  const fail = (): never => {
    throw new Error('broken');
  };
  const soon = { timeoutMs: 400 };

  it("reports the status, the headers and the start of the body, and a receiver's 407 is not the sender's fault", async () => {
    const url = `http://${await rawHost(`HTTP/1.1 407 No\r\n\r\n${'x'.repeat(100_000)}`)}`;
    expect(await attempt({ url, headers: { 'X-Key': 'k' } })).toEqual({
      status: 407,
      durationMs: expect.any(Number),
      requestHeaders: expect.objectContaining({ 'x-key': 'k' }),
      responseStart: Buffer.alloc(16_384, 'x'),
      isOwnFault: false,
    });
  });

  it.each<[string, string, () => Promise<Partial<HttpTransportOptions>>]>([
    ['an invalid URL', 'address', async () => ({ url: () => 'nonsense' })],
    ['a refused address', 'address', async () => ({ ssrfGuard: true })],
    ['a failed lookup', 'address', async () => ({ lookup: (_, __, done) => done(new Error('no'), '') })],
    ['a silent lookup', 'address', async () => ({ ...soon, lookup: () => undefined })],
    ['a refused address behind a proxy', 'address', async () => ({ ssrfGuard: true, proxy: await closedUrl() })],
    ['a closed port', 'connection', async () => ({})],
    ['an untrusted certificate', 'tls', async () => ({ url: `https://hooks.test:${await startReceiver()}`, tls: {} })],
    ['a server without TLS', 'tls', async () => ({ url: `https://${await rawHost('nonsense')}` })],
    ['a silent server', 'timeout', async () => ({ ...soon, url: `http://${await rawHost()}` })],
    ['a server without HTTP', 'incomplete', async () => ({ url: `http://${await rawHost('nonsense')}` })],
    [
      'a cut body',
      'incomplete',
      async () => ({ url: `http://${await rawHost('HTTP/1.1 200 OK\r\ncontent-length: 9\r\n\r\nx')}` }),
    ],
    ['a failing headers function', 'sender', async () => ({ headers: fail })],
    ["a proxy's 502", 'connection', async () => ({ proxy: `http://${await rawHost('HTTP/1.1 502 No\r\n\r\n')}` })],
    ["a proxy's 403", 'connection', async () => ({ proxy: `http://${await rawHost('HTTP/1.1 403 No\r\n\r\n')}` })],
    ['a proxy that waits for the receiver', 'timeout', async () => ({ ...soon, proxy: `http://${await rawHost()}` })],
  ])('reports %s as "%s", without isOwnFault', async (_, failure, options) => {
    expect(await attempt({ url: await closedUrl(), ...(await options()) })).toMatchObject({
      failure,
      isOwnFault: false,
    });
  });

  it.each<[string, () => Promise<Partial<HttpTransportOptions>>]>([
    ['is down', async () => ({ proxy: await closedUrl() })],
    ['responds 407', async () => ({ proxy: `http://${await rawHost('HTTP/1.1 407 No\r\n\r\n')}` })],
    ['never completes its handshake', async () => ({ ...soon, proxy: `https://${await rawHost()}` })],
  ])('reports a proxy that %s as the fault of the sender', async (_, options) => {
    expect(await attempt({ url: await closedUrl(), ...(await options()) })).toMatchObject({
      failure: 'sender',
      isOwnFault: true,
    });
  });

  it.each([fail, async () => fail()])(
    'cannot change the outcome, and is not called for a held event (%#)',
    async (broken) => {
      const onAttempt = vi.fn(broken);
      const transport = open({ url: `https://127.0.0.1:${await startReceiver()}`, onAttempt });
      expect(await publishOne(transport)).toEqual({ kind: 'delivered' });
      expect(await publishOne(transport, undefined, AbortSignal.abort())).toEqual({ kind: 'held' });
      expect(onAttempt).toHaveBeenCalledOnce();
    },
  );
});

it.each([
  { proxy: 'me:hunter2@proxy.test' },
  { tls: { key: 'hunter2' } },
  { tls: { ca: '/hunter2.crt' } },
  { tls: { pfx: 'hunter2' } },
  { tls: { cert: client.cert, key: other.key } },
])('invalid network options fail at startup without being quoted (%#)', (options) => {
  expect(() => open({ url: 'https://hooks.test', ...options })).toThrow(/^HttpTransport: "(tls|proxy)(?!.*hunter2)/);
});
