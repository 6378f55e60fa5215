import { memberAt } from '../../../core/event/json.js';
import type { GuardedHandler } from '../../../core/inbox/guarded-handler.js';
import { declaredType } from '../../../formats/declared-type.js';
import { type AmqpMessage, toRawMessage } from '../../../formats/message.js';
import type { GuardedServer } from '../../shared/broker-message.js';
import { mayTake } from '../../shared/parking/park-undecoded.js';
import { UNREADABLE } from '../../shared/routing/routing.js';
import { JsonOutline } from './json-outline.js';

export interface Packet {
  readonly pattern?: unknown;
  readonly data?: unknown;
  /** Set for a request. */
  readonly id?: unknown;
}

/** The members of Nest's `ServerRMQ` that select a handler. */
export interface SelectingServer {
  deserializer: { deserialize(value: unknown, properties: AmqpMessage['properties']): Packet | Promise<Packet> };
  getHandlerByPattern(pattern: string): unknown;
}

/**
 * Finds the inbox handlers of a message that is too large to parse, by deserializing its outline. Returns none
 * if it is a request, is only for other handlers, or has a type without a handler, which is counted as a skip.
 *
 * The outline has an empty value in place of each string, array or deeply nested object above 1 kB. A body that is not a
 * JSON object becomes an empty string. If the deserializer throws or needs an omitted value, the first of these rules
 * that finds a handler applies:
 *
 * 1. The handlers that the deserializer selects without any data, even as a default, and those that name the header's type.
 * 2. If a handler names the header's type: each such handler, and those that the deserializer has selected.
 * 3. The handlers that match the deserializer's result, the routing key, the header's type or the body's `pattern`, or any
 *    `type` in the body. Handlers that name types are added if there is no type header, or if they have a source.
 * 4. The first inbox handler that may take it, or else the first of all. It may be the wrong one.
 *
 * If the deserializer returns the body's `type`, and that selects a handler without the inbox, the message is left to
 * Nest, even if the deserializer has read an omitted string.
 */
export async function handlersOfOversized(
  server: SelectingServer,
  guarded: GuardedServer,
  message: AmqpMessage,
): Promise<GuardedHandler[]> {
  const { headers, source, body } = toRawMessage(message);
  const deserialize = async (json: unknown): Promise<Packet> =>
    server.deserializer.deserialize(json, message.properties);
  const outline = new JsonOutline();
  const value = await outline.read(body);
  const headerType = declaredType(headers, undefined);
  const packetPattern = memberAt(value, 'pattern');
  const sent: string | undefined = headerType ?? patternText(packetPattern);
  const packet = await deserialize(value);
  const pattern = patternText(packet.pattern);
  const selected = guarded.handlersFor(pattern);
  const withoutData = packetPattern === undefined ? {} : { pattern: packetPattern, data: {} };
  const bodyType = memberAt(value, 'type');
  const isForOthers = pattern === bodyType && selected.length === 0 && Boolean(server.getHandlerByPattern(pattern));
  const mayNeedOmitted = outline.isStructureRead || (outline.isTextRead && !isForOthers);
  const dataless = mayNeedOmitted ? patternText((await deserialize(withoutData)).pattern) : pattern;
  const isCertain = pattern !== UNREADABLE && (!mayNeedOmitted || (pattern === sent && dataless === sent));
  const isEvent = packet.id === undefined && pattern !== UNREADABLE && selected.length > 0;
  if (message.properties.replyTo && headerType === undefined && !isEvent) return [];

  if (isCertain) {
    if (server.getHandlerByPattern(pattern)) return selected;
    const takers = guarded.handlersFor().filter(({ types }) => types?.has(headerType ?? pattern));
    if (takers.length === 0) guarded.countSkip(pattern, source);
    return takers;
  }
  // Handlers that are selected without any data do not depend on the omitted values.
  const fixed = dataless === UNREADABLE ? [] : guarded.handlersFor(dataless);
  const named = guarded.handlersFor().filter(({ types }) => headerType !== undefined && types?.has(headerType));
  if (fixed.length > 0) return [...new Set([...fixed, ...named])];
  if (named.length > 0) return [...new Set([...selected, ...named])];

  // A redrive selects by type, and ignores patterns. So a handler that names no types needs a hint.
  const isInBody = (type: string): boolean => [':', ': '].some((colon) => body.includes(`"type"${colon}"${type}"`));
  const nested = [...guarded.patterns].map(patternText).filter(isInBody);
  const hints = [pattern, sent ?? bodyType, message.fields.routingKey, ...nested];
  const hinted = hints.flatMap((hint) => (typeof hint === 'string' ? guarded.handlersFor(hint) : []));
  const possible = guarded.handlersFor().filter((handler) => mayTake(handler, headerType));
  const likely = possible.filter((handler) => handler.types !== undefined || hinted.includes(handler));
  return likely.length > 0 ? likely : [possible[0] ?? guarded.firstHandler()];
}

export function patternText(pattern: unknown): string {
  return typeof pattern === 'string' ? pattern : JSON.stringify(pattern);
}
