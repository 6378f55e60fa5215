import type { Dead } from '../../core/transport/publish-outcome.js';
import { isDead } from '../../formats/encoding/cloud-event-message.js';
import { computedName } from '../shared/sending/computed-name.js';

/** NATS closes the connection when a protocol line exceeds 4,096 bytes. The line also contains the reply subject. */
const MAX_BYTES = 4000;

/** The server's own API, which would take an event for a command, and the leases of JetStreamServer. */
const RESERVED_PREFIXES = ['$JS.API.', '$JS.ACK.', '$SYS.', '$OUTBOX.active.'];

/** Returns the subject if an event can be published to it. */
export function toSubject(value: unknown): string | Dead {
  const subject = computedName('subject', value);
  if (isDead(subject)) return subject;
  if (Buffer.byteLength(subject) > MAX_BYTES) {
    return { kind: 'dead', error: `its subject is longer than ${MAX_BYTES} bytes.` };
  }
  const problem = problemOf(subject);
  return problem === undefined
    ? subject
    : { kind: 'dead', error: `its subject ${JSON.stringify(subject)} ${problem}.` };
}

function problemOf(subject: string): string | undefined {
  const tokens = subject.split('.');
  if (!tokens.every((token) => /^[^ \t\r\n]+$/.test(token))) return 'contains whitespace or an empty token';
  // The server stores such a message, but no filter can select its subject alone.
  if (tokens.includes('*') || tokens.includes('>')) return 'contains a wildcard, which is valid only in a subscription';
  const prefix = RESERVED_PREFIXES.find((reserved) => subject.startsWith(reserved));
  return prefix === undefined ? undefined : `has the reserved prefix "${prefix}"`;
}
