import { isDeepStrictEqual } from 'node:util';
import { peekJson, quoteRoundedNumbers } from '../core/event/exact-json.js';

/**
 * Repairs what Nest has parsed from a body, or from its member `data`: a number that was rounded becomes a string with its
 * text. Any other value is returned as it is.
 */
export function withExactNumbers(parsed: unknown, body: Buffer): unknown {
  const text = body.toString('utf8');
  const quoted = quoteRoundedNumbers(text);
  if (quoted === text) return parsed;
  const [rounded, exact] = [peekJson(text), peekJson(quoted)];
  if (isDeepStrictEqual(parsed, rounded)) return exact;
  return isDeepStrictEqual(parsed, Object(rounded).data) ? Object(exact).data : parsed;
}
