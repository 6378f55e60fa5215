import Stripe from 'stripe';
import { parseTimestamp } from '../../core/event/instantiate.js';
import type { InboxSource, TimestampedSourceOptions } from '../../core/inbox/inbox-source.js';
import { ConfigurationError } from '../../core/support/errors.js';
import { warnAboutUnknownOptions } from '../../core/support/options.js';
import { mapped, secretsOf, TIMESTAMPED_OPTION_NAMES, toleranceSecondsOf } from '../../formats/sources.js';

/** Stripe webhooks, verified with the `stripe` package. The payload is the whole event, snapshot or thin. */
export function stripeSource(options: TimestampedSourceOptions): InboxSource {
  warnAboutUnknownOptions('stripeSource()', options, TIMESTAMPED_OPTION_NAMES);
  const secrets = secretsOf('stripeSource', options);
  const toleranceSeconds = toleranceSecondsOf(options);
  const signature = Stripe.webhooks?.signature;
  if (!signature)
    throw new ConfigurationError('stripeSource: this version of "stripe" has no Stripe.webhooks. Upgrade it.');
  return {
    verify: ({ headers, body }) =>
      secrets.some((secret) => {
        try {
          return signature.verifyHeader(body, headers['stripe-signature'] ?? '', secret, toleranceSeconds);
        } catch {
          return false;
        }
      }),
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
