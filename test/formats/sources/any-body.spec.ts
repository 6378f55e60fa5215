import { createHmac, hash } from 'node:crypto';
import { connect } from 'node:net';
import { text as readText } from 'node:stream/consumers';
import { brotliCompressSync, deflateSync, gzipSync } from 'node:zlib';
import { type InboxSource, standardWebhooksSource } from 'nestjs-transactional-outbox';
import { describe, expect, it } from 'vitest';
import { readWithSource } from '../../../libs/outbox/src/formats/read-with-source.js';
import { PLATFORMS, SECRET } from '../../core/inbox/inbox-app.js';
import { useReceiver } from './receiver.js';

const TEXT = '{"type":"paid","name":"Zoë €"}';
const WINDOWS_1252 = Buffer.from(TEXT.replace('€', '\x80'), 'latin1');
const BINARY = Buffer.from([0xff, 0x00, 0xc3, 0x28]);
const FORM = 'application/x-www-form-urlencoded';

const text: InboxSource = { read: ({ body }) => ({ id: 'e1', type: 'paid', payload: body }) };
const bytes: InboxSource = { read: (message) => ({ id: 'e1', type: 'paid', payload: message.bytes?.toString('hex') }) };
const standard = standardWebhooksSource({ secret: SECRET });

function signed(body: Buffer): Record<string, string> {
  const timestamp = String(Math.floor(Date.now() / 1000));
  const key = Buffer.from(SECRET.replace('whsec_', ''), 'base64');
  const signature = createHmac('sha256', key).update(`e1.${timestamp}.`).update(body).digest('base64');
  return { 'webhook-id': 'e1', 'webhook-timestamp': timestamp, 'webhook-signature': `v1,${signature}` };
}

describe.each(PLATFORMS)('a source on %s', (platform) => {
  const receiver = useReceiver(
    { text, bytes, standard },
    { platform, inbox: { maxBodyBytes: 20_000, requireSignature: false } },
  );
  const payloads = (): unknown[] => receiver.events.map(({ payload }) => payload);

  it.each([
    ['text/plain; charset=UTF-8', TEXT],
    [undefined, TEXT],
    ['', TEXT],
    ['json', TEXT],
    ['application/json, application/json', TEXT],
    ['application/json; charset=utf8', TEXT],
    ['application/json; charset=ISO-8859-1', TEXT],
    ['application/json; charset=unknown', TEXT],
    ['application/json', '{"a":1}\n{"a":2}'],
    ['application/json', ''],
    ['application/xml', '<paid name="Zoë"/>'],
    ['multipart/form-data; boundary=b', '--b\r\n\r\n1\r\n--b--'],
    [`${FORM}; charset=windows-1252`, 'a=1'],
    [FORM, 'a=1&'.repeat(2000)],
  ])('gets a body with the content type %j (%#)', async (type, body) => {
    expect(await receiver.post('/text', body, type === undefined ? {} : { 'content-type': type })).toBe(201);
    expect(payloads()).toEqual([body]);
  });

  it('gets an empty body if the request has a content type but no length', async () => {
    const socket = connect(Number(new URL(receiver.app.url).port), '127.0.0.1');
    socket.write('POST /text HTTP/1.1\r\nhost: a\r\ncontent-type: application/json\r\nconnection: close\r\n\r\n');
    expect(await readText(socket)).toMatch(/^HTTP\/1.1 201/);
  });

  it.each([
    ['gzip', gzipSync(TEXT)],
    ['X-Gzip', gzipSync(TEXT)],
    ['deflate', deflateSync(TEXT)],
    ['br', brotliCompressSync(TEXT)],
    ['UTF-8', Buffer.from(TEXT)],
    ['gzip', Buffer.from(TEXT)],
  ])('verifies and reads a body with the content encoding %s (%#)', async (encoding, body) => {
    const headers = { 'content-type': 'application/json', 'content-encoding': encoding, ...signed(Buffer.from(TEXT)) };
    expect(await receiver.post('/standard', body, headers)).toBe(201);
    expect([payloads(), receiver.bodies]).toEqual([[JSON.parse(TEXT)], [JSON.parse(TEXT)]]);
  });

  it.each([
    ['gzip', gzipSync(TEXT).subarray(0, -10)],
    ['br', gzipSync(TEXT)],
  ])('gets no body that cannot be decompressed as %s', async (encoding, body) => {
    const response = await receiver.app.post('/bytes', body, { 'content-encoding': encoding });
    expect([response.status, response.text]).toEqual([400, expect.stringContaining(`decompressed as ${encoding}`)]);
    expect(payloads()).toEqual([]);
  });

  it('gets no body that exceeds maxBodyBytes, before or after decompression', async () => {
    const large = 'x'.repeat(20_001);
    expect(await receiver.post('/text', large)).toBe(413);
    expect(await receiver.post('/text', gzipSync(large), { 'content-encoding': 'gzip' })).toBe(413);
  });

  it.each([
    ['application/json; charset="Windows-1252"', WINDOWS_1252],
    ['application/json; charset=utf-16le', Buffer.from(TEXT, 'utf16le')],
    ['application/json; charset=utf-16', Buffer.from(`\uFEFF${TEXT}`, 'utf16le').swap16()],
    ['application/json', Buffer.from(`\uFEFF${TEXT}`, 'utf16le')],
  ])('verifies the bytes and decodes the text of %s (%#)', async (type, body) => {
    expect(await receiver.post('/standard', body, { 'content-type': type, ...signed(body) })).toBe(201);
    expect(payloads()).toEqual([JSON.parse(TEXT)]);
  });

  it('gets binary data as bytes, and never as text with replaced characters', async () => {
    const altered = Buffer.from([0xfe, ...BINARY.subarray(1)]);
    expect(await receiver.post('/bytes', altered, signed(BINARY))).toBe(401);
    expect(await receiver.post('/text', BINARY, signed(BINARY))).toBe(400);
    expect(await receiver.post('/bytes', BINARY, signed(BINARY))).toBe(201);
    expect(payloads()).toEqual([BINARY.toString('hex')]);
  });

  it('gets JSON that does not decode as bytes, and so does @Body()', async () => {
    expect(await receiver.post('/bytes', WINDOWS_1252, { 'content-type': 'application/json' })).toBe(201);
    expect([payloads(), receiver.bodies]).toEqual([[WINDOWS_1252.toString('hex')], [WINDOWS_1252]]);
  });

  it.each([
    ['text/plain; charset=iso-8859-1', Buffer.from(TEXT), TEXT],
    ['text/plain; charset=iso-8859-1', WINDOWS_1252, TEXT],
    ['application/json; charset=windows-1252', WINDOWS_1252, TEXT],
    ['text/plain', Buffer.from(`\uFEFF${TEXT}`, 'utf16le'), TEXT],
    ['text/plain', Buffer.from(`\uFEFF${TEXT}`), `\uFEFF${TEXT}`],
  ])('recognizes a redelivery of %s by the stored digest of its text (%#)', async (type, body, decoded) => {
    const digest = hash('sha256', JSON.stringify({ payload: decoded, type: 'paid' }));
    await receiver.app.dataSource.query(
      `insert into processed_events (consumer_name, event_id, event_type, content_digest) values ('text', 'e1', 'paid', decode($1, 'hex'))`,
      [digest],
    );
    expect(await receiver.post('/text', body, { 'content-type': type })).toBe('duplicate');
  });

  it('does not change what @Body() receives for a form: a Buffer on Fastify, and otherwise an object', async () => {
    await receiver.post('/text', 'a[b]=1', { 'content-type': FORM });
    expect(receiver.bodies).toEqual([platform === 'fastify' ? Buffer.from('a[b]=1') : { a: { b: '1' } }]);
  });
});

describe('a source on Express without enableInboxRoutes', () => {
  const receiver = useReceiver({ text }, { prepare: undefined });

  it('responds with 503 and names enableInboxRoutes if no parser kept the raw body', async () => {
    const response = await receiver.app.post('/text', TEXT, { 'content-type': 'text/plain' });
    expect([response.status, response.text]).toEqual([503, expect.stringContaining('enableInboxRoutes')]);
  });
});

it('a source gets the bytes and the charset of a broker message', () => {
  const raw = { source: 'a queue', headers: {}, contentType: 'text/plain; charset=windows-1252' };
  expect(readWithSource(text, { ...raw, body: WINDOWS_1252 })).toMatchObject({ payload: TEXT });
  expect(readWithSource(bytes, { ...raw, body: BINARY })).toMatchObject({ payload: BINARY.toString('hex') });
});
