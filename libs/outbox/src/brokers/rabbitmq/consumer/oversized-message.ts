import { declaredType } from '../../../core/event/declared-type.js';
import { peekJson } from '../../../core/event/json.js';
import type { GuardedHandler } from '../../../core/inbox/guarded-handler.js';
import { type AmqpMessage, toRawMessage } from '../../../formats/message.js';
import type { GuardedServer } from '../../shared/broker-message.js';
import { UNREADABLE } from '../../shared/routing/routing.js';

/** Nest's clients write the pattern before the data. */
const PACKET_START = /^\{"pattern":(.+?),"data":/;
const PACKET_START_BYTES = 1024;
const TYPE_MEMBER = /^"type"\s*:\s*"([^"]*)"/;
/** A member that precedes all nested objects is at the top level. */
const LEADING_TYPE = /^\s*\{[^{]*"type"\s*:\s*"([^"]*)"/;
const MAX_TYPE_MEMBERS = 1000;

export interface Packet {
  readonly pattern?: unknown;
  readonly data?: unknown;
}

/** The members of Nest's `ServerRMQ` that select a handler. */
export interface SelectingServer {
  deserializer: { deserialize(value: unknown, properties: AmqpMessage['properties']): Packet | Promise<Packet> };
  getHandlerByPattern(pattern: string): unknown;
}

/**
 * Finds the inbox handlers of a message that is too large to parse, by deserializing it without its data. Returns none
 * if it is a request, is only for other handlers, or has a type without a handler, which is counted as a skip.
 */
export async function handlersOfOversized(
  server: SelectingServer,
  guarded: GuardedServer,
  message: AmqpMessage,
): Promise<GuardedHandler[]> {
  const { headers, source, body } = toRawMessage(message);
  const type = declaredType(headers, undefined);
  if (type === undefined && message.properties.replyTo) return [];

  const start = body.toString('utf8', 0, PACKET_START_BYTES);
  const sentPattern = peekJson(PACKET_START.exec(start)?.[1] ?? '');
  const standIn = sentPattern === undefined ? {} : { pattern: sentPattern, data: {} };
  const patternOf = async (value: object): Promise<string> =>
    patternText((await server.deserializer.deserialize(value, message.properties)).pattern);
  const pattern = await patternOf(standIn);
  // A custom deserializer may need the data, so Nest discards the message only for a pattern that its sender gave.
  const isCertain = pattern === (type ?? patternText(sentPattern));
  const selected = guarded.handlersFor(pattern);
  const takers = guarded.handlersFor().filter(({ types }) => type !== undefined && types?.has(type));
  if (takers.length > 0 && !(isCertain && server.getHandlerByPattern(pattern))) return [...selected, ...takers];
  if (isCertain && !server.getHandlerByPattern(pattern)) guarded.countSkip(pattern, source);
  if (isCertain || (pattern !== UNREADABLE && selected.length > 0)) return selected;

  // A redrive ignores patterns. So a handler that names no types needs a hint: the routing key, or a type in the body.
  const isInBody = (one: string): boolean => [':', ': '].some((colon) => body.includes(`"type"${colon}"${one}"`));
  const hints = [message.fields.routingKey ?? '', ...[...guarded.patterns].map(patternText).filter(isInBody)];
  const hinted = [...selected, ...hints.flatMap((hint) => guarded.handlersFor(hint))];
  const typed = guarded.handlersFor().filter(({ types }) => types !== undefined);
  const mayBeForInbox = (one: string): boolean =>
    guarded.handlersFor(one).length > 0 || typed.some(({ types }) => types?.has(one));
  const inBody = hinted.length === 0 ? typesIn(body) : [];
  const ordinary = inBody.find((one) => server.getHandlerByPattern(one));
  if (ordinary !== undefined && !inBody.some(mayBeForInbox)) {
    // A member named `type` selects the handler only in a CloudEvent, or if the deserializer reads it.
    if (body.includes('"specversion"')) return [];
    const isLeading = LEADING_TYPE.exec(start)?.[1] === ordinary;
    // A deserializer may reject this incomplete value. The message is then parked.
    if (isLeading && (await patternOf({ type: ordinary }).catch(() => undefined)) === ordinary) return [];
  }
  const candidates = [...new Set([...hinted, ...typed])];
  return candidates.length > 0 ? candidates : [guarded.firstHandler()];
}

/** The values of all members named `type`, at any depth. Empty if there are too many to examine. */
function typesIn(body: Buffer): string[] {
  const types: string[] = [];
  for (let at = body.indexOf('"type"'); at >= 0; at = body.indexOf('"type"', at + 1)) {
    if (types.length === MAX_TYPE_MEMBERS) return [];
    types.push(TYPE_MEMBER.exec(body.toString('utf8', at, at + PACKET_START_BYTES))?.[1] ?? '');
  }
  return types.filter((type) => type !== '');
}

export function patternText(pattern: unknown): string {
  return typeof pattern === 'string' ? pattern : JSON.stringify(pattern);
}
