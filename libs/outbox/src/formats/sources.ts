import { isObject, type JsonObject, memberAt, peekJson } from '../core/event/json.js';
import { parseTimestamp } from '../core/event/validation/instantiate.js';
import type {
  InboxSource,
  SignedSourceOptions,
  SourceEvent,
  SourceMessage,
  SourceOptions,
  TimestampedSourceOptions,
} from '../core/inbox/inbox-source.js';
import { ConfigurationError, InboxRefusedError } from '../core/support/errors.js';
import { checkOptions, type OptionNames, wholeNumber } from '../core/support/options.js';
import { isEventBridgeEvent, isSnsNotification, snsAttributes } from './declared-type.js';
import { MESSAGE_ID_HEADER, parseSourceBody, requireSingleId } from './message.js';
import { packetMetadata } from './nest-packet.js';
import { WebhookVerifier } from './webhook-verifier.js';

const SOURCE_OPTION_NAMES: OptionNames<SourceOptions> = { map: true };
export const SIGNED_OPTION_NAMES: OptionNames<SignedSourceOptions> = { ...SOURCE_OPTION_NAMES, secret: 'opaque' };
export const TIMESTAMPED_OPTION_NAMES: OptionNames<TimestampedSourceOptions> = {
  ...SIGNED_OPTION_NAMES,
  toleranceSeconds: true,
};

export function secretsOf(source: string, options: SignedSourceOptions): readonly string[] {
  const secrets = [options?.secret ?? []].flat();
  if (secrets.length > 0 && secrets.every((secret) => typeof secret === 'string' && secret.trim() !== ''))
    return secrets;
  throw new ConfigurationError(
    `${source}: "secret" is missing or empty. Decorators run before ConfigModule loads .env; use source: { inject: [ConfigService], useFactory } in that case.`,
  );
}

export function toleranceSecondsOf({ toleranceSeconds }: TimestampedSourceOptions): number {
  return wholeNumber('toleranceSeconds', toleranceSeconds, 300, 1, 86_400);
}

/** The `read` method of a source. A built-in one can also find the type of a message that it cannot read. */
export type Reader = InboxSource['read'] & { readonly typeOf?: (message: SourceMessage) => unknown };

/** Applies the option `map` to a built-in reader. `typeOf` is dropped in that case, because `map` can replace the type. */
export function mapped({ map }: SourceOptions, read: InboxSource['read'], typeOf?: Reader['typeOf']): Reader {
  const reader: Reader = (message) => {
    const event = read(message);
    return { ...event, ...map?.(event.payload, message) };
  };
  return map ? reader : Object.assign(reader, { typeOf });
}

/** SNS notifications in an SQS queue. It verifies no signature: the queue's access policy decides who may send. */
export function snsSource(options: SourceOptions = {}): InboxSource {
  checkOptions('snsSource()', options, SOURCE_OPTION_NAMES);
  return { read: mapped(options, readNotification, notificationType) };
}

/** EventBridge events in an SQS queue, sent directly or through SNS. The payload is `detail`. */
export function eventBridgeSource(options: SourceOptions = {}): InboxSource {
  checkOptions('eventBridgeSource()', options, SOURCE_OPTION_NAMES);
  return { read: mapped(options, readBridgeEvent, bridgeEventType) };
}

function readNotification(message: SourceMessage): SourceEvent {
  const { json } = message;
  if (!isSnsNotification(json)) {
    throw new InboxRefusedError('the body is not an SNS notification. Turn off raw message delivery.', 400);
  }
  return {
    id: json.MessageId,
    type: notificationType(message),
    payload: peekJson(json.Message) === undefined ? json.Message : parseSourceBody(json.Message),
    headers: snsAttributes(json),
    source: json.TopicArn,
    createdAt: parseTimestamp(json.Timestamp),
  };
}

function notificationType({ json }: SourceMessage): unknown {
  if (!isSnsNotification(json)) return undefined;
  const { eventType, type } = snsAttributes(json);
  return eventType ?? type ?? memberAt(peekJson(json.Message), 'type');
}

function readBridgeEvent({ json }: SourceMessage): SourceEvent {
  const event: unknown = isSnsNotification(json) ? parseSourceBody(json.Message) : json;
  if (!isEventBridgeEvent(event)) {
    throw new InboxRefusedError('the body is not an EventBridge event: it lacks "detail-type" or "detail".', 400);
  }
  return {
    id: event.id,
    type: event['detail-type'],
    payload: event.detail,
    source: typeof event.source === 'string' ? event.source : undefined,
    createdAt: parseTimestamp(event.time),
  };
}

function bridgeEventType({ json }: SourceMessage): unknown {
  return memberAt(isSnsNotification(json) ? peekJson(json.Message) : json, 'detail-type');
}

/** Finds the pattern in a message's origin, which survives parking. These servers pass on only a packet's data. */
const PATTERN_IN_ORIGIN = /^(?:Kafka topic|NATS subject|Redis channel|TCP pattern) "(.*)"/s;

/**
 * Messages of a plain `client.emit(pattern, data)`. The type is the pattern. The id is the AMQP `messageId` or the header
 * `message-id`; use `map` to take it from the data. It also reads `format: 'nest'` of RabbitmqTransport.
 */
export function nestClientSource(options: SourceOptions = {}): InboxSource {
  checkOptions('nestClientSource()', options, SOURCE_OPTION_NAMES);
  return {
    read: mapped(options, ({ headers, json, origin }) => {
      const id = headers[MESSAGE_ID_HEADER] ?? headers['message-id'];
      const type = PATTERN_IN_ORIGIN.exec(origin)?.[1];
      if (type !== undefined || !isNestPacket(json)) return { id, type, payload: json };
      const { pattern, data } = json;
      const route = isObject(pattern) ? JSON.stringify(pattern) : String(pattern ?? '');
      return { ...packetMetadata(headers), id, type: route, payload: data };
    }),
  };
}

export function isNestPacket(body: unknown): body is JsonObject {
  return isObject(body) && 'pattern' in body && 'data' in body;
}

const NAME = 'standardWebhooksSource';

/** JSON webhooks that are signed as Standard Webhooks, with `webhook-*` or `svix-*` headers. The payload is the body. */
export function standardWebhooksSource(options: TimestampedSourceOptions): InboxSource {
  checkOptions('standardWebhooksSource()', options, TIMESTAMPED_OPTION_NAMES);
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
