import { isDead } from '../cloud-event-message.js';
import { computedName } from '../computed-name.js';
import type { Dead } from '../publish-outcome.js';

/** NATS closes the connection when a protocol line exceeds 4,096 bytes. The line also contains the reply subject. */
const MAX_BYTES = 4000;

/** Returns the subject if NATS can route it. */
export function toSubject(value: unknown): string | Dead {
  const subject = computedName('subject', value);
  if (isDead(subject)) return subject;
  if (Buffer.byteLength(subject) > MAX_BYTES) {
    return { kind: 'dead', error: `its subject is longer than ${MAX_BYTES} bytes.` };
  }
  if (subject.split('.').every((token) => /^[^ \t\r\n]+$/.test(token))) return subject;
  return { kind: 'dead', error: `its subject ${JSON.stringify(subject)} contains whitespace or an empty token.` };
}
