import { createRequire } from 'node:module';
import type { SourceMessage } from 'nestjs-transactional-outbox';
import { stripeSource } from 'nestjs-transactional-outbox/stripe';
import Stripe from 'stripe';
import { describe, expect, it, onTestFinished } from 'vitest';

const require = createRequire(import.meta.url);
/** The file that the conditions `bun` and `deno` select. */
const workerBuild: typeof Stripe = require(require.resolve('stripe').replace('.node.js', '.worker.js'));
const { webhooks } = Stripe;
const body = '{"id":"evt_1"}';
const sign = (secret: string, ageSeconds = 0): string =>
  webhooks.generateTestHeaderString({ payload: body, secret, timestamp: Math.floor(Date.now() / 1000) - ageSeconds });

describe.each([
  ['the first secret', sign('whsec_new'), true],
  ['the second secret', sign('whsec_old'), true],
  ['another secret', sign('whsec_other'), false],
  ['an old timestamp', sign('whsec_new', 3600), false],
  ['an empty signature', 't=1,v1=', false],
  ['no signature', '', false],
])('stripeSource verifies a header with %s', (_, header, isValid) => {
  const message: SourceMessage = { headers: { 'stripe-signature': header }, body, json: {}, origin: 'test' };
  const verify = () => stripeSource({ secret: ['whsec_new', 'whsec_old'] }).verify?.(message);

  it('synchronously on Node', () => expect(verify()).toBe(isValid));

  it('with the build for Bun and Deno', async () => {
    Stripe.webhooks = workerBuild.webhooks;
    onTestFinished(() => {
      Stripe.webhooks = webhooks;
    });
    expect(await verify()).toBe(isValid);
  });
});
