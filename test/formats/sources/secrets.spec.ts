import { generateKeyPairSync, type KeyObject, sign } from 'node:crypto';
import fc from 'fast-check';
import { ConfigurationError, standardWebhooksSource } from 'nestjs-transactional-outbox';
import { Webhook as Svix } from 'svix';
import { describe, expect, it } from 'vitest';
import { WebhookSigner } from '../../../libs/outbox/src/http/transport/webhook-signer.js';
import { cloudEventHeaders, orderPlaced, SECRET, signature, structured } from '../../core/inbox/inbox-app.js';
import { captureLogWithArguments } from '../../support/capture-log.js';
import { useReceiver } from './receiver.js';

const BODY = '{"type":"paid"}';
const EIGHTEEN_BYTES = 'whsec_plJ3nmyCDGBKInavdOK15jsl';

const sender = generateKeyPairSync('ed25519');
const PUBLIC_KEY = `whpk_${sender.publicKey.export({ format: 'der', type: 'spki' }).subarray(-32).toString('base64')}`;

function signedWith(privateKey: KeyObject, body: string): Record<string, string> {
  const timestamp = String(Math.floor(Date.now() / 1000));
  const signed = sign(null, Buffer.from(`e1.${timestamp}.${body}`), privateKey).toString('base64');
  return { 'webhook-id': 'e1', 'webhook-timestamp': timestamp, 'webhook-signature': `v1,AAAA v1a,${signed}` };
}

function isAcceptedBySvix(secret: string): boolean {
  try {
    return Boolean(new Svix(secret));
  } catch {
    return false;
  }
}

it("every secret that Svix's library accepts gives the same signatures, for receiving and for sending", () => {
  const secrets = fc
    .tuple(
      fc.constantFrom('', 'whsec_'),
      fc.stringMatching(/^[A-Za-z0-9+/]{2,120}$/, { size: 'max' }),
      fc.constantFrom('', '=', '==', '\n', '"'),
    )
    .map((parts) => parts.join(''))
    .filter(isAcceptedBySvix);
  const signsLikeSvix = fc.property(secrets, (secret) => {
    const now = new Date();
    const headers = { 'webhook-id': 'e1', ...new WebhookSigner(secret).sign('e1', now.getTime(), BODY) };
    expect(headers['webhook-signature']).toBe(new Svix(secret).sign('e1', now, BODY));
    expect(standardWebhooksSource({ secret }).verify?.({ headers, body: BODY, json: {}, origin: 'HTTP' })).toBe(true);
  });
  fc.assert(signsLikeSvix, { seed: 1, numRuns: 500, examples: [[EIGHTEEN_BYTES]] });
});

it('a secret that is short enough to guess is reported at startup, without being shown', () => {
  const warnings = captureLogWithArguments('warn');
  standardWebhooksSource({ secret: [EIGHTEEN_BYTES, 'changeme'] });
  expect(warnings).toEqual([expect.stringContaining('secret 2 has only 6 bytes')]);
  expect(String(warnings)).not.toContain('changeme');
});

it.each([
  ['a private key', () => standardWebhooksSource({ secret: PUBLIC_KEY.replace('whpk', 'whsk') }), 'is a private key'],
  ['a truncated public key', () => standardWebhooksSource({ secret: PUBLIC_KEY.slice(0, 21) }), '32 bytes'],
  ['a public key for sending', () => new WebhookSigner(PUBLIC_KEY), 'asymmetric'],
  ['a private key for sending', () => new WebhookSigner(PUBLIC_KEY.replace('whpk', 'whsk')), 'asymmetric'],
])('%s fails at startup with the cause', (_, create, cause) => {
  expect(create).toThrow(ConfigurationError);
  expect(create).toThrow(cause);
});

it.each(['undefined', 'whsec_undefined', 'null', 'NaN'])(
  'the secret "%s", which comes from an unset variable, is rejected',
  (secret) => {
    expect(() => standardWebhooksSource({ secret })).toThrow('an unset variable');
    expect(() => new WebhookSigner(secret)).toThrow('an unset variable');
  },
);

describe('a public key', () => {
  const source = { useFactory: () => standardWebhooksSource({ secret: [SECRET, PUBLIC_KEY] }) };
  const receiver = useReceiver({ source, events: undefined }, { inbox: { secret: PUBLIC_KEY } });

  it('verifies v1a signatures, beside a symmetric secret', async () => {
    const stranger = generateKeyPairSync('ed25519').privateKey;
    expect(await receiver.post('/source', BODY, signedWith(stranger, BODY))).toBe(401);
    expect(await receiver.post('/source', `${BODY} `, signedWith(sender.privateKey, BODY))).toBe(401);
    expect(await receiver.post('/source', BODY, signedWith(sender.privateKey, BODY))).toBe(201);
    expect(await receiver.post('/source', BODY, { 'webhook-id': 'e1', ...signature('e1', BODY) })).toBe('duplicate');
  });

  it("can be the module's secret, and is never used as an HMAC key", async () => {
    const message = { ...orderPlaced(1, 'e1'), type: 'paid' };
    const body = structured(message);
    const send = (headers: object) => receiver.post('/events', body, { ...cloudEventHeaders(message), ...headers });
    expect(await send(signature('e1', body, PUBLIC_KEY.replace('whpk_', '')))).toBe(401);
    expect(await send(signedWith(sender.privateKey, body))).toBe(201);
  });
});
