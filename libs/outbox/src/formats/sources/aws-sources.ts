import { parseTimestamp } from '../../core/event/declared-dates.js';
import { isEventBridgeEvent, isSnsNotification, snsAttributes } from '../../core/event/declared-type.js';
import { peekJson } from '../../core/event/exact-json.js';
import { memberAt } from '../../core/event/json-object.js';
import type { InboxSource, SourceEvent, SourceMessage, SourceOptions } from '../../core/inbox/inbox-source.js';
import { InboxRefusedError } from '../../core/support/errors.js';
import { warnAboutUnknownOptions } from '../../core/support/options.js';
import { parseSourceBody } from '../body.js';
import { mapped, SOURCE_OPTION_NAMES } from './source-options.js';

/** SNS notifications in an SQS queue. It verifies no signature: the queue's access policy decides who may send. */
export function snsSource(options: SourceOptions = {}): InboxSource {
  warnAboutUnknownOptions('snsSource()', options, SOURCE_OPTION_NAMES);
  return { read: mapped(options, readNotification, notificationType) };
}

/** EventBridge events in an SQS queue, sent directly or through SNS. The payload is `detail`. */
export function eventBridgeSource(options: SourceOptions = {}): InboxSource {
  warnAboutUnknownOptions('eventBridgeSource()', options, SOURCE_OPTION_NAMES);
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
