import type { OutboxNames } from '../core/database/table-names.js';

/** What a message in the WAL is written in. Raised when a reader of this version would not understand it. */
export const MESSAGE_FORMAT = 1;

/** Prefix of the messages in the WAL that are events of this outbox. */
export function eventPrefixOf(names: OutboxNames): string {
  return `${names.event} event`;
}

/** Key of the advisory lock that each transaction with such a message shares to its end, and a switch takes for itself. */
export function sendersOf(names: OutboxNames): string {
  return `senders of ${names.event}`;
}

/** An event as its message tells of it; the text goes to PostgreSQL as it is, because its numbers are wider than JavaScript's. */
export type EventMessage =
  | { readonly kind: 'sent'; readonly text: string }
  /** It stands nowhere else, so its content is kept with what is wrong. */
  | { readonly kind: 'unreadable'; readonly problem: string; readonly content: Uint8Array };

const DECODER = new TextDecoder('utf-8', { fatal: true });
const TEXTS = ['id', 'xid', 'created_at', 'aggregatetype', 'aggregateid', 'type'];

/** Whether a message is one that `send-events.sql.ts` has written, as far as can be told without PostgreSQL. */
export function readEventMessage(content: Uint8Array): EventMessage {
  try {
    const text = DECODER.decode(content);
    const problem = problemIn(JSON.parse(text));
    if (problem === undefined) return { kind: 'sent', text };
    return { kind: 'unreadable', problem, content };
  } catch (error) {
    return { kind: 'unreadable', problem: `it is not valid JSON (${(error as Error).message})`, content };
  }
}

function problemIn(event: unknown): string | undefined {
  if (typeof event !== 'object' || event === null) return 'it is not an object';
  const { format, destinations, version } = event as Record<string, unknown>;
  if (format !== MESSAGE_FORMAT) {
    return `it has format ${JSON.stringify(format)}, this library reads ${MESSAGE_FORMAT}`;
  }
  const missing = TEXTS.find((name) => typeof (event as Record<string, unknown>)[name] !== 'string');
  if (missing !== undefined) return `its "${missing}" is not a string`;
  if (!Number.isInteger(version)) return 'its "version" is not an integer';
  const areNames = Array.isArray(destinations) && destinations.every((name) => typeof name === 'string');
  return areNames ? undefined : 'its "destinations" is not a list of names';
}
