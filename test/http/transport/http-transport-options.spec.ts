import { HttpTransport, type HttpTransportOptions } from 'nestjs-transactional-outbox/http';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { ConfigurationError } from '../../../libs/outbox/src/core/support/errors.js';
import { describeError } from '../../../libs/outbox/src/core/support/log-text.js';
import { publishOne } from '../../core/transport/transport-events.js';
import { type RecordingServer, startRecordingServer } from '../../support/recording-server.js';

const SECRET = 'hunter2hunter2hunter2hunter2';

describe('HttpTransport options', () => {
  it.each<[string, Partial<HttpTransportOptions>]>([
    ['timeoutMs', { timeoutMs: 0 }],
    ['timeoutMs', { timeoutMs: 1.5 }],
    ['timeoutMs', { timeoutMs: Number.POSITIVE_INFINITY }],
    ['timeoutMs', { timeoutMs: 2 ** 31 }],
    ['maxResponseBytes', { maxResponseBytes: -1 }],
    ['maxRetryAfterMs', { maxRetryAfterMs: Number.NaN }],
    ['connections', { connections: 0 }],
    ['unreachableDelayMs', { url: () => 'http://a.example', unreachableDelayMs: 0 }],
    ['source', { source: '' }],
    ['source', { source: 'not a reference' }],
  ])('an out-of-range %s is rejected at startup, and the error names the option', (name, options) => {
    const create = (): HttpTransport => new HttpTransport({ url: 'http://a.example', requireInbox: false, ...options });
    expect(create).toThrow(ConfigurationError);
    expect(create).toThrow(`"${name}"`);
  });

  it.each(['content-type', 'Content-Length', 'HOST', 'webhook-id', 'Webhook-Signature', 'webhook-timestamp', 'expect'])(
    'the header %s, which the transport sets itself, is rejected at startup',
    (name) => {
      const create = (): HttpTransport =>
        new HttpTransport({ url: 'http://a.example', headers: { [name]: SECRET }, requireInbox: false });
      expect(create).toThrow(ConfigurationError);
      expect(create).not.toThrow(SECRET);
    },
  );

  it.each<[string, Record<string, string>]>([
    ['a line break in a value', { authorization: `${SECRET}\r\nx: y` }],
    ['an invalid name', { 'a b': SECRET }],
    ['two spellings of one name', { 'X-Key': SECRET, 'x-key': SECRET }],
  ])('headers with %s are rejected at startup, and the error omits the value', (_, headers) => {
    const create = (): HttpTransport => new HttpTransport({ url: 'http://a.example', headers, requireInbox: false });
    expect(create).toThrow(ConfigurationError);
    expect(create).not.toThrow(SECRET);
  });

  it.each([`http://user:${SECRET}@a.example/`, `ftp://a.example/${SECRET}`, `//${SECRET}`])(
    'a fixed url that cannot be used is rejected at startup, without being shown',
    (url) => {
      const create = (): HttpTransport => new HttpTransport({ url, requireInbox: false });
      expect(create).toThrow(ConfigurationError);
      expect(create).not.toThrow(SECRET);
    },
  );

  it('publish() rejects if a callback option throws, as the Transport interface specifies', async () => {
    const url = (): string => {
      throw new TypeError('no such tenant');
    };
    await expect(publishOne(new HttpTransport({ url, requireInbox: false }))).rejects.toThrow('no such tenant');
  });
});

describe('secrets of HttpTransport', () => {
  let server: RecordingServer;
  let transport: HttpTransport;

  beforeEach(async () => {
    server = await startRecordingServer();
    transport = new HttpTransport({
      url: () => `${server.url}/hooks/${SECRET}?token=${SECRET}#${SECRET}`,
      ssrfGuard: { allow: ['127.0.0.1'] },
      secret: `whsec_${SECRET}hunter2x`,
      headers: { authorization: `Bearer ${SECRET}` },
      timeoutMs: 300,
    });
  });

  afterEach(async () => {
    await transport.close();
    await server.close();
  });

  it.each([200, 302, 400, 401, 404, 429, 500, 503])(
    'do not appear in the outcome when a %i response echoes them in its body and headers',
    async (status) => {
      server.answerWith(({ headers, url }) => ({
        status,
        headers: {
          location: url,
          'retry-after': '5',
          'x-echo': String(headers.authorization),
          'www-authenticate': SECRET,
        },
        body: JSON.stringify({ headers, url }),
      }));
      const outcome = await publishOne(transport);
      expect(server.requests[0]?.url).toContain(SECRET);
      expect(JSON.stringify(outcome)).not.toContain('hunter2');
    },
  );

  it.each(['hang', 'reset'] as const)(
    'do not appear in the outcome when the receiver responds with a %s',
    async (answer) => {
      server.answerWith(() => answer);
      expect(JSON.stringify(await publishOne(transport))).not.toContain('hunter2');
    },
  );

  it('do not appear in the outcome when the receiver cannot be reached', async () => {
    await server.close();
    const outcome = await publishOne(transport);
    expect(outcome).toMatchObject({ kind: 'defer' });
    expect(JSON.stringify(outcome)).not.toContain('hunter2');
  });

  it('do not appear in errors that the constructor throws', () => {
    try {
      new HttpTransport({ url: server.url, secret: SECRET, headers: { host: SECRET }, requireInbox: false });
    } catch (error) {
      expect(describeError(error)).not.toContain('hunter2');
      return;
    }
    throw new Error('the options must have been refused');
  });
});
