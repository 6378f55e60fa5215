import type { OutboxNames } from '../core/database/table-names.js';

/** The version of the message format. */
const MESSAGE_FORMAT = 1;

export function eventPrefixOf(names: OutboxNames): string {
  return `${names.event} event`;
}

/** An event read from a WAL message. Its JSON stays text, because JavaScript would round large numbers. */
export type EventMessage =
  | { readonly kind: 'sent'; readonly text: string }
  /** The message is the only copy of the event, so its content is kept. */
  | { readonly kind: 'unreadable'; readonly problem: string; readonly content: Uint8Array };

const DECODER = new TextDecoder('utf-8', { fatal: true });
const TEXTS = ['id', 'xid', 'created_at', 'aggregatetype', 'aggregateid', 'type'];

/** Checks that a message has the format of an event. PostgreSQL checks the values later. */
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
