import Stripe from 'stripe';
import { parseTimestamp } from '../../core/event/validation/instantiate.js';
import type { InboxSource, TimestampedSourceOptions } from '../../core/inbox/inbox-source.js';
import { ConfigurationError } from '../../core/support/errors.js';
import { checkOptions } from '../../core/support/options.js';
import { mapped, secretsOf, TIMESTAMPED_OPTION_NAMES, toleranceSecondsOf } from '../../formats/sources.js';

/** Stripe webhooks, verified with the `stripe` package. The payload is the whole event, snapshot or thin. */
export function stripeSource(options: TimestampedSourceOptions): InboxSource {
  checkOptions('stripeSource()', options, TIMESTAMPED_OPTION_NAMES);
  const secrets = secretsOf('stripeSource', options);
  const toleranceSeconds = toleranceSecondsOf(options);
  const signature = Stripe.webhooks?.signature;
  if (!signature)
    throw new ConfigurationError('stripeSource: this version of "stripe" has no Stripe.webhooks. Upgrade it.');
  return {
    verify: ({ headers, body }) => {
      const header = headers['stripe-signature'] ?? '';
      for (const secret of secrets) {
        try {
          if (signature.verifyHeader(body, header, secret, toleranceSeconds)) return true;
        } catch (error) {
          if (!needsAsyncCall(error)) continue;
          const checks = secrets.map((one) => signature.verifyHeaderAsync(body, header, one, toleranceSeconds));
          return Promise.any(checks).catch(() => false);
        }
      }
      return false;
    },
    read: mapped(options, ({ json }) => ({
      id: json.id,
      type: json.type,
      payload: json,
      // Other fields, such as pending_webhooks, differ between deliveries.
      stableContent: json.data?.object?.id ?? json.related_object?.id ?? null,
      source: 'stripe',
      createdAt: typeof json.created === 'number' ? new Date(json.created * 1000) : parseTimestamp(json.created),
    })),
  };
}

/** Stripe's build for Bun and Deno uses Web Crypto, which is asynchronous. Its error has no code or exported class. */
function needsAsyncCall(error: unknown): boolean {
  return error instanceof Error && error.message.startsWith('SubtleCryptoProvider cannot be used');
}
