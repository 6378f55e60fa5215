import { InboxRefusedError } from '../../errors/index.js';
import {
  isEventBridgeEvent,
  isSnsNotification,
  memberAt,
  parseTimestamp,
  peekJson,
  snsAttributes,
} from '../../event/index.js';
import { parseSourceBody } from '../formats/json-body.js';
import type { InboxSource, SourceOptions } from './inbox-source.js';
import { mapped } from './source-options.js';

/** SNS notifications in an SQS queue. It verifies no signature: the queue's access policy decides who may send. */
export function snsSource(options: SourceOptions = {}): InboxSource {
  return {
    read: mapped(options, ({ json }) => {
      if (!isSnsNotification(json)) {
        throw new InboxRefusedError('the body is not an SNS notification. Turn off raw message delivery.', 400);
      }
      const payload = peekJson(json.Message) === undefined ? json.Message : parseSourceBody(json.Message);
      const headers = snsAttributes(json);
      return {
        id: json.MessageId,
        type: headers.eventType ?? headers.type ?? memberAt(payload, 'type'),
        payload,
        headers,
        source: json.TopicArn,
        createdAt: parseTimestamp(json.Timestamp),
      };
    }),
  };
}

/** EventBridge events in an SQS queue, sent directly or through SNS. The payload is `detail`. */
export function eventBridgeSource(options: SourceOptions = {}): InboxSource {
  return {
    read: mapped(options, ({ json }) => {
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
    }),
  };
}
