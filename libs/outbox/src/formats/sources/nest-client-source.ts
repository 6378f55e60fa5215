import { isObject, type JsonObject } from '../../core/event/json-object.js';
import type { InboxSource, SourceOptions } from '../../core/inbox/inbox-source.js';
import { warnAboutUnknownOptions } from '../../core/support/options.js';
import { MESSAGE_ID_HEADER } from '../amqp-message.js';
import { mapped, SOURCE_OPTION_NAMES } from './source-options.js';

/** These servers pass on only the data of a packet. The origin, which a parked message keeps, names the pattern. */
const PATTERN_IN_ORIGIN = /^(?:Kafka topic|NATS subject|Redis channel|TCP pattern) "(.*)"/s;

/**
 * Messages of a plain `client.emit(pattern, data)`. The type is the pattern. The id is the AMQP `messageId` or the header
 * `message-id`; use `map` to take it from the data.
 */
export function nestClientSource(options: SourceOptions = {}): InboxSource {
  warnAboutUnknownOptions('nestClientSource()', options, SOURCE_OPTION_NAMES);
  return {
    read: mapped(options, ({ headers, json, origin }) => {
      const id = headers[MESSAGE_ID_HEADER] ?? headers['message-id'];
      const type = PATTERN_IN_ORIGIN.exec(origin)?.[1];
      if (type !== undefined || !isNestPacket(json)) return { id, type, payload: json };
      const { pattern, data } = json;
      return { id, type: isObject(pattern) ? JSON.stringify(pattern) : String(pattern ?? ''), payload: data };
    }),
  };
}

export function isNestPacket(body: unknown): body is JsonObject {
  return isObject(body) && 'pattern' in body && 'data' in body;
}
