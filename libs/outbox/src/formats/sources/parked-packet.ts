import { InexactJsonError, memberText, parseExactJson, peekJson } from '../../core/event/exact-json.js';
import { isNestPacket } from './nest-client-source.js';

const PACKET_ORIGIN = /^(?:NATS subject|Redis channel|TCP pattern) "/;

/**
 * A source gets only the data of a packet from these servers. Earlier versions parked the whole packet if it was not
 * exact JSON, so this returns the data of such a packet, and any other text unchanged.
 */
export function unwrapParkedPacket(text: string, origin: string): string {
  if (!PACKET_ORIGIN.test(origin) || !text.includes('"pattern"') || !isNestPacket(peekJson(text))) return text;
  try {
    parseExactJson(text);
    return text;
  } catch (error) {
    if (!(error instanceof InexactJsonError)) throw error;
    return memberText(text, 'data') ?? text;
  }
}
