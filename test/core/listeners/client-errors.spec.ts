import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { BadRequestException } from '@nestjs/common';
import axios from 'axios';
import got from 'got';
import ky from 'ky';
import {
  afterCommit,
  EventLogService,
  NonRetryableError,
  OutboxEvent,
  OutboxService,
  RetryLaterError,
} from 'nestjs-transactional-outbox';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { drain } from 'nestjs-transactional-outbox/testing';
import superagent from 'superagent';
import { DataSource } from 'typeorm';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { useApplications } from './listener-app.js';
import { automatic, recordingListener } from './recording-listener.js';

const { start, logs } = useApplications({ sharesDatabase: true });
const headers = { authorization: 'Bearer HEADER_SECRET' };

/** Responds with the status at the start of the path. Its 404 repeats the request, as that of Nest does. */
const server = createServer(({ url = '', socket }, response) => {
  const status = Number(url.split('/')[1]);
  if (status === 0) return void socket.destroy();
  response.writeHead(status, { 'content-type': 'application/json' });
  response.end(JSON.stringify({ message: status === 404 ? `Cannot POST ${url}` : 'down for maintenance' }));
});
beforeAll(() => once(server.listen(0, '127.0.0.1'), 'listening'));
afterAll(() => server.close().closeAllConnections());

const urlFor = (status: number) =>
  `http://127.0.0.1:${(server.address() as AddressInfo).port}/${status}/PATH_SECRET/send?key=QUERY_SECRET`;

const CLIENTS: Record<string, (url: string) => PromiseLike<unknown>> = {
  async fetch(url) {
    const response = await fetch(url, { method: 'POST', headers });
    throw Object.assign(new Error('request failed'), { response, body: await response.json() });
  },
  axios: (url) => axios.post(url, {}, { headers, proxy: false }),
  superagent: (url) => superagent.post(url).set(headers),
  got: (url) => got.post(url, { headers, responseType: 'json' }),
  ky: (url) => ky.post(url, { headers }),
};

@OutboxEvent('note.added', { aggregate: 'note', aggregateId: 'id', sensitive: ['text'] })
class NoteAdded {
  id = 'first';
  text = 'Ada lives at https://example.com/maps/7 in Baker Street';
}

/** Lets a listener reject with the error. `all` has the log, the delivery and the list of failures. */
async function textsOf(error: unknown, event = new NoteAdded()) {
  const listener = recordingListener('mail', { backoff: () => 3_600_000 }, NoteAdded);
  listener.work = () => Promise.reject(error);
  const app = await start({ outbox: automatic(), providers: [listener.provider] });
  await app.get(OutboxService).transaction(() => app.get(OutboxService).emit(event));
  await drain(app);
  const [delivery] = await app.get(DataSource).query('select * from outbox_delivery');
  const examples = (await app.get(EventLogService).failures()).map(({ example }) => example);
  return { stored: delivery.last_error, all: JSON.stringify([logs, delivery, examples]) };
}

const errorOf = async (request: PromiseLike<unknown>): Promise<Error> =>
  request.then(
    () => expect.unreachable(),
    (error) => error,
  );

describe.each(Object.entries(CLIENTS))('no key is stored or logged for an error of %s', (_, post) => {
  describe.each([
    ['503', 503, /503/],
    ['a 404 that repeats the URL', 404, /404/],
    ['a closed connection', 0, /socket hang up|other side closed/],
  ])('after %s', (_, status, explanation) => {
    it.each<[string, (error: Error) => Promise<Error>]>([
      ['thrown as it is', async (error) => error],
      ['as a cause', async (cause) => new Error('cannot send', { cause })],
      ['in an AggregateError', (error) => errorOf(Promise.any([Promise.reject(error)]))],
    ])('%s', async (_, wrap) => {
      const error = await wrap(await errorOf(post(urlFor(status))));
      const { stored, all } = await textsOf(error);
      expect(stored).toMatch(explanation);
      expect(all).not.toContain('SECRET');
    });
  });
});

it.each([
  [503, 'Error: Service Unavailable (status 503; down for maintenance)'],
  [404, 'Error: Not Found (status 404; Cannot POST [path])'],
])("superagent's %i has the status and the server's text", async (status, text) => {
  expect((await textsOf(await errorOf(superagent.post(urlFor(status))))).stored).toBe(text);
});

it.each([
  ['Route POST:/SECRET not found', 'Route POST:[path] not found'],
  ['404: No static resource v1/SECRET/send.', '404: No static resource [path].'],
  ['404: The route botSECRET/send is unknown', '404: The route [path] is unknown'],
  ['upstream api.example.com/botSECRET/send failed', 'upstream api.example.com[path] failed'],
  ['request.path=/v1/SECRET', 'request.path=[path]'],
  ['Forbidden(/v1/SECRET)', 'Forbidden([path])'],
  ['403: no access to v1/SECRET', '403: no access to [path]'],
  ['no access to /SECRET', 'no access to [path]'],
  ['{"type":"https://example.com/SECRET","code":"late"}', '{"type":"https://example.com[path]","code":"late"}'],
  ['body/items/0/zone must not be Europe/Kiev', undefined],
  ['/items/0/quantity must be >= 1', undefined],
  ['zip must match /^[0-9]{5}$/ regular expression', undefined],
  ['GET http://users:8080/users/ada@example.com', 'GET http://users:8080[path]'],
  ['405: requests to /SECRET must use POST', '405: requests to [path] must use POST'],
  ['404, code messaging/unknown-token', undefined],
  ['unknown: send?key=SECRET', 'unknown: [path]'],
  ['unknown: key=SECRET&to=1', 'unknown: [path]'],
  ['unknown: %2Fv1%2FSECRET', 'unknown: [path]'],
  ['see https://ada:SECRET@example.com/SECRET now', 'see https://[path] now'],
  ['see https://example.com?SECRET', 'see https://example.com[path]'],
  ['expected application/json and/or text by 12/31/2026. Why? a / b', undefined],
])('the text of a body has no path or query: %s', async (message, shown) => {
  const { stored } = await textsOf(Object.assign(new Error('failed'), { body: { message } }));
  expect(stored).toBe(`Error: failed (${shown ?? message})`);
});

it.each([
  'Route POST:/v1/SECRET',
  'POST "/v1/SECRET"',
  'https:\\/\\/example.com\\/SECRET',
  'wss://example.com/SECRET',
  'amqp://ada:SECRET@example.com',
  'mongodb+srv://ada:SECRET@example.com/shop',
  'redis://:SECRET@example.com:6379',
  'postgres://ada:SECRET/1@example.com/shop',
  'nats://SECRET@example.com',
  'postgres://ada:SECRET',
  'https://ada:SECRET/1@example.com',
  'type=application/json,url=https://example.com/SECRET',
  'refused\n  at https://example.com/SECRET',
])('neither an error nor its cause has the path of a URL: %s', async (message) => {
  expect((await textsOf(new Error(message, { cause: new Error(message) }))).all).not.toContain('SECRET');
});

describe('a message with a URL', () => {
  const message = 'request to https://example.com:8443/SECRET?key=SECRET failed';
  const shown = 'request to https://example.com:8443[path] failed';

  it.each([
    ['an Error', new Error(message)],
    ['a string', message],
    ['a NonRetryableError', new NonRetryableError(message)],
    ['a RetryLaterError', new RetryLaterError(message, 3_600_000)],
    ['an error that quotes a text of the library', new Error(shown)],
  ])('keeps only its host in %s', async (_, error) => {
    const { stored, all } = await textsOf(error);
    expect(stored).toContain(shown);
    expect(all).not.toContain('SECRET');
  });

  it("keeps only its host in the outcome of the application's own transport", async () => {
    const transport = Object.assign(new MemoryTransport(), {
      publish: async (batch: readonly unknown[]) => batch.map(() => ({ kind: 'dead', error: message })),
    });
    const app = await start({
      outbox: { destinations: { notes: { transport } }, routes: [{ events: [NoteAdded], to: ['notes'] }] },
    });
    await app.get(OutboxService).transaction(() => app.get(OutboxService).emit(new NoteAdded()));
    await drain(app);
    expect(await app.get(DataSource).query('select last_error from outbox_delivery')).toEqual([{ last_error: shown }]);
    expect(logs.join()).not.toContain('SECRET');
  });

  it('keeps only its host in the log of a callback after the commit', async () => {
    const app = await start({});
    await app.get(OutboxService).transaction(async () => afterCommit(() => Promise.reject(new Error(message))));
    expect(logs.join()).toContain(shown);
    expect(logs.join()).toContain('client-errors.spec.ts');
    expect(logs.join()).not.toContain('SECRET');
  });
});

it.each([
  '/etc/mail.pem',
  'file:///etc/mail.pem',
  's3://invoices/2026/may.pdf',
  'redis://[::1]:6379',
  'http://[::1]:8080',
  'amqp://example.com:5672',
])('a cause keeps a file or a host: %s', async (name) => {
  const { stored } = await textsOf(new Error('failed', { cause: new Error(`cannot open ${name}`) }));
  expect(stored).toBe(`Error: failed: caused by Error: cannot open ${name}`);
});

it.each([
  'at send (file:///app/mail.js:3:7)',
  'at async file:///app/mail.js?version=2:3:7',
  'at Mail.send (webpack://shop/src/mail.ts:3:7)',
])('the log keeps the stack frames of an error and its cause: %s', async (frame) => {
  const stack = `Error: refused\n    ${frame}`;
  const cause = Object.assign(new Error('refused'), { stack });
  expect((await textsOf(Object.assign(new Error('failed'), { cause, stack }))).all.split(frame)).toHaveLength(3);
});

it("fetch's error has no path as a cause if the base URL is not set", async () => {
  const { all } = await textsOf(new Error('failed', { cause: await errorOf(fetch('undefined/botSECRET/send')) }));
  expect(all).toContain('Failed to parse URL from [path]');
  expect(all).not.toContain('SECRET');
});

it.each(['https://ada.example.com', 'https://ada.example.com/', 'https'])(
  'a cause has no path of a URL whose start is sensitive: %s',
  async (text) => {
    const cause = new Error('https://ada.example.com/SECRET is gone');
    const { all } = await textsOf(new Error('failed', { cause }), Object.assign(new NoteAdded(), { text }));
    expect(all).not.toMatch(/SECRET|https/);
  },
);

it('a cause that quotes a large file of empty fields is logged', async () => {
  const cause = new Error(`${','.repeat(300_000)} from https://example.com/SECRET`);
  expect((await textsOf(new Error('failed', { cause }))).all).toContain(', from https://example.com[path]');
});

it('a sensitive value that contains a URL is still masked as a whole', async () => {
  const { text } = new NoteAdded();
  const { all } = await textsOf(new BadRequestException([`"${text}" is long`], { cause: new Error(`${text} is new`) }));
  expect(all).toContain('[sensitive]');
  expect(all).not.toMatch(/Ada|Baker/);
});

it.each([
  ['12/3 Baker Street', '404: invalid address=%s'],
  ['Ada Baker Lovelace', '404: name=%s,zone=Europe/London'],
  ['Ada Baker Lovelace', 'https://example.com/users?name=%s failed'],
  ['at /first/ Baker /second/ end', 'invalid: %s'],
  ['Ada Baker '.repeat(200), `https://example.com/${'x'.repeat(100)} refused %s`],
])('a sensitive value beside a removed path is masked (%#)', async (text, template) => {
  const message = template.replace('%s', text);
  const error = new BadRequestException([`${message}!`], { cause: new Error(message) });
  const { all } = await textsOf(error, Object.assign(new NoteAdded(), { text }));
  expect(all).toContain('[sensitive]');
  expect(all).not.toContain('Baker');
});

it("superagent's description of the request has no key as a cause", async () => {
  const cause = Object(await errorOf(superagent.post(urlFor(503).replace(/\?.*/, '')))).response.error;
  const { stored, all } = await textsOf(new Error('failed', { cause }));
  expect(stored).toContain('cannot POST [path] (503)');
  expect(all).not.toContain('SECRET');
});

describe('an AggregateError', () => {
  it('has its first three errors', async () => {
    const error = new AggregateError([new BadRequestException('a'), 'b', new TypeError('c'), new Error('d')], 'failed');
    expect((await textsOf(error)).stored).toBe(
      'AggregateError: failed (BadRequestException: a; status 400; Bad Request; thrown string: b; TypeError: c; and 1 more)',
    );
  });

  it('may contain itself', async () => {
    const error = new AggregateError([new Error('first')], 'failed');
    error.errors.push(error);
    expect((await textsOf(error)).stored).toBe('AggregateError: failed (Error: first)');
  });
});
