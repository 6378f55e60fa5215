import { ConfigurationError } from '../../core/support/errors.js';
import { LONGEST_LIST, type Operation, type OperationRange } from './operation-log.service.js';

/** Reads the outbox's or the inbox's audit log. They may be in different databases, and each numbers its own entries. */
type AuditLog = (range: OperationRange & { readonly limit: number }) => Promise<readonly Operation[]>;

interface AuditPage {
  readonly operations: readonly Operation[];
  /** Pass it as `after` to get the next page. */
  readonly next: string | undefined;
}

const MOST_VALUES = 5;
/** Stored for the library's own use. `content` is an unreadable message of the WAL. */
const INTERNAL = ['emittedEpoch', 'correlation-id', 'causation-id', 'content'];
/** What the entry's deliveries say better. */
const NAMED_BY_DELIVERIES = ['ids', 'eventId', 'eventIds', 'destinations'];

/** One page of both audit logs, newest first, as the CLI and the dashboard show it. */
export async function readAuditPage(
  logs: Readonly<Record<'outbox' | 'inbox', AuditLog | undefined>>,
  { limit, after }: { readonly limit: number; readonly after?: string | undefined },
): Promise<AuditPage> {
  if (after !== undefined && !/^\d{1,15}-\d{1,15}$/.test(after))
    throw new ConfigurationError(`${JSON.stringify(after)} is not a cursor. Pass "next" of the previous page.`);
  const starts = after?.split('-').map(Number) ?? [];
  const read = async (log: AuditLog | undefined, start: number | undefined): Promise<Operation[]> => [
    ...((await log?.({ limit: Math.min(limit + 1, LONGEST_LIST), after: start })) ?? []),
  ];
  const [outbox, inbox] = await Promise.all([read(logs.outbox, starts[0]), read(logs.inbox, starts[1])]);
  const mayHaveMore = outbox.length + inbox.length > Math.min(limit, LONGEST_LIST - 1);
  const cursors = new Map([outbox, inbox].map((log) => [log, (log[0]?.id ?? -1) + 1]));
  const operations: Operation[] = [];
  // Each log keeps the order of its ids, so that the cursor skips nothing.
  while (operations.length < limit) {
    const log = (inbox[0]?.at ?? 0) > (outbox[0]?.at ?? 0) ? inbox : outbox;
    const entry = log.shift();
    if (entry === undefined) break;
    operations.push(entry);
    cursors.set(log, entry.id);
  }
  return { operations, next: mayHaveMore ? [...cursors.values()].join('-') : undefined };
}

/** What an entry says beside its `deliveries`, in words. */
export function summarize({ details, deliveries = [], affected }: Operation): string {
  const hidden = deliveries.length === 0 ? INTERNAL : [...INTERNAL, ...NAMED_BY_DELIVERIES];
  const isNamed = (name: string, value: unknown): boolean =>
    deliveries.length >= affected && deliveries.some((delivery) => Reflect.get(delivery, name) === value);
  const facts = Object.entries(details)
    .filter(([name, value]) => !hidden.includes(name) && !isNamed(name, value))
    .map(([name, value]) => inWords(name, value));
  const more =
    deliveries.length > 0 && affected > deliveries.length ? [`and ${affected - deliveries.length} more`] : [];
  return [...more, ...facts].join('; ');
}

function inWords(name: string, value: unknown): string {
  if (name === 'spacingMs') return `${Math.round(1000 / Number(value))} per second`;
  const label = name === 'ids' ? 'dead letters' : name.replaceAll(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
  if (value === true) return label;
  const values = [value].flat().map((one) => (typeof one === 'string' ? one : JSON.stringify(one)));
  const more = values.length > MOST_VALUES ? ` and ${values.length - MOST_VALUES} more` : '';
  return `${label}: ${values.slice(0, MOST_VALUES).join(', ')}${more}`;
}
