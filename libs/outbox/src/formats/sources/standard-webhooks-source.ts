import { parseTimestamp } from '../../core/event/declared-dates.js';
import type {
  InboxSource,
  SourceEvent,
  SourceMessage,
  TimestampedSourceOptions,
} from '../../core/inbox/inbox-source.js';
import { warnAboutUnknownOptions } from '../../core/support/options.js';
import { requireSingleId } from '../headers.js';
import { WebhookVerifier } from '../webhook-verifier.js';
import { mapped, secretsOf, TIMESTAMPED_OPTION_NAMES, toleranceSecondsOf } from './source-options.js';

const NAME = 'standardWebhooksSource';

/** JSON webhooks that are signed as Standard Webhooks, with `webhook-*` or `svix-*` headers. The payload is the body. */
export function standardWebhooksSource(options: TimestampedSourceOptions): InboxSource {
  warnAboutUnknownOptions('standardWebhooksSource()', options, TIMESTAMPED_OPTION_NAMES);
  const verifier = new WebhookVerifier(
    {
      secrets: secretsOf(NAME, options),
      requireSignature: true,
      signatureToleranceSeconds: toleranceSecondsOf(options),
    },
    NAME,
  );
  return {
    verify(message) {
      verifier.verify(standardHeaders(message.headers), message.bytes ?? message.body);
      return true;
    },
    read: mapped(options, readWebhook, typeOf),
  };
}

function readWebhook(message: SourceMessage): SourceEvent {
  const { headers, json } = message;
  requireSingleId([headers['webhook-id'], headers['svix-id']]);
  return {
    id: standardHeaders(headers)['webhook-id'],
    type: typeOf(message),
    payload: json,
    stableContent: json?.data,
    createdAt: parseTimestamp(json?.timestamp),
  };
}

function typeOf({ json }: SourceMessage): unknown {
  return json?.type ?? json?.event_type ?? json?.eventType ?? json?.event;
}

function standardHeaders(headers: SourceMessage['headers']): SourceMessage['headers'] {
  const names = ['id', 'timestamp', 'signature'];
  return Object.fromEntries(
    names.map((name) => [`webhook-${name}`, headers[`webhook-${name}`] ?? headers[`svix-${name}`]]),
  );
}
