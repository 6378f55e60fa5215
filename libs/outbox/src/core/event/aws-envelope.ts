import { isObject, type JsonObject, memberAt } from './json-object.js';

/** The body of an SQS message from a subscription without raw message delivery. */
export interface SnsNotification extends JsonObject {
  readonly TopicArn: string;
  readonly Message: string;
}

export function isSnsNotification(body: unknown): body is SnsNotification {
  return (
    isObject(body) &&
    body.Type === 'Notification' &&
    typeof body.TopicArn === 'string' &&
    typeof body.Message === 'string'
  );
}

export function snsAttributes({ MessageAttributes: attributes }: SnsNotification): Record<string, string> {
  const entries = Object.entries(isObject(attributes) ? attributes : {}).map(([name, one]) => [
    name,
    memberAt(one, 'Value'),
  ]);
  return Object.fromEntries(entries.filter(([, value]) => typeof value === 'string'));
}

export function isEventBridgeEvent(body: unknown): body is JsonObject {
  return isObject(body) && typeof body['detail-type'] === 'string' && 'detail' in body;
}
