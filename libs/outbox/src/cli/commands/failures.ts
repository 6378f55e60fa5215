import type { ParkedGroup } from '../../brokers/shared/parking/failed-message-store.js';
import { printable } from '../../core/support/log-text.js';
import type { FailureGroup, UngroupedFailures } from '../../operations/search/event-views.js';
import { withLimit } from '../arguments.js';
import { blockedByParkedText, findBlockedByParked } from '../blocked-by-parked.js';
import { addCommand, type CommandContext, type CommandResult, type Invocation } from '../command.js';
import { commandLine } from '../command-line.js';
import { withFilter } from '../selection.js';
import { type ConnectionOptions, findComponents } from '../session.js';
import { formatTime, pluralize } from '../terminal.js';
import { receiverText } from './format-events.js';

const COMMANDS = { retrying: ['events', 'retry'], dead: ['dead-letters', 'redrive'], parked: ['inbox', 'redrive'] };
/** The error of every stale event names it. */
const ALLOW_FLAG = '--allow-out-of-order';

export function addFailures(cli: CommandContext): void {
  const description = 'group retrying events, dead letters and parked messages by cause';
  withFilter(withLimit(addCommand(cli, cli.program, 'failures', description, listFailures)), ['endpoint']);
}

async function listFailures({
  session,
  options,
}: Invocation<{ readonly limit: number; readonly endpoint?: string }>): Promise<CommandResult> {
  const { limit, endpoint } = options;
  const { hasOutbox, hasInbox } = await findComponents(session);
  const found = [
    ...(hasOutbox ? await (await session.outbox()).events.failures({ endpoint, limit: limit + 1 }) : []),
    ...(hasInbox && endpoint === undefined ? await (await session.inbox()).failed.groups() : []),
  ];
  const ungrouped = hasOutbox ? await (await session.outbox()).events.countUngroupedFailures(endpoint) : undefined;
  const groups = found.sort((one, other) => other.count - one.count).slice(0, limit);
  const hasMore = found.length > limit;
  const texts = groups.map((group) => groupText(group, options) + overlapNote(group, found));
  const blockedByParked = hasInbox && endpoint === undefined ? await findBlockedByParked(session) : undefined;
  if (blockedByParked !== undefined) texts.push(blockedByParkedText(blockedByParked, options));
  if (session.config?.app === undefined && groups.some(({ state }) => state === 'parked'))
    texts.push(
      'Redriving parked messages needs "app" in the configuration. The dashboard can redrive them without it.',
    );
  if (hasMore) texts.push('There are more groups. Raise --limit to list them.');
  if (ungrouped !== undefined) texts.push(ungroupedText(ungrouped, options));
  return { data: { groups, hasMore, ungrouped, blockedByParked }, text: texts.join('\n\n') || 'No failures.' };
}

/** No flag selects only the deliveries without an endpoint. */
function overlapNote(group: FailureGroup | ParkedGroup, all: readonly (FailureGroup | ParkedGroup)[]): string {
  if (group.state === 'parked' || group.endpoint !== undefined) return '';
  const alike = all.filter(
    (other) => other.state === group.state && other.destination === group.destination && other.cause === group.cause,
  );
  return alike.length > 1 ? '\n  This command also selects the events of this cause at each endpoint.' : '';
}

function ungroupedText({ inFlight, postponed }: UngroupedFailures, connection: ConnectionOptions): string {
  return [
    ...(inFlight > 0 ? [`Being retried now: ${pluralize(inFlight, 'failed event')}.`] : []),
    ...(postponed > 0 ? [`Waiting for a failing or busy endpoint: ${pluralize(postponed, 'failed event')}.`] : []),
    `For the last error of each destination, run \`${commandLine(['status'], {}, connection)}\`.`,
  ].join('\n');
}

function groupText(group: FailureGroup | ParkedGroup, connection: ConnectionOptions): string {
  const name = group.state === 'parked' ? group.consumer : group.destination;
  const endpoint = group.state === 'parked' ? undefined : group.endpoint;
  const receiver = group.state === 'parked' ? { consumer: name } : { destination: name, endpoint };
  const flags = { ...receiver, cause: group.cause, reason: 'fixed' };
  const stale = [
    `  These cannot be applied in order, so first check what their aggregates lack. To apply them over newer data, add ${ALLOW_FLAG} to that command. To drop them:`,
    `  ${commandLine([group.state === 'parked' ? 'inbox' : 'dead-letters', 'discard'], { ...flags, reason: 'stale' }, connection)}`,
  ];
  return [
    `${group.count} ${group.state} at ${receiverText(name, endpoint)}, oldest ${formatTime(group.oldest)}`,
    `  ${group.example || 'No error was kept.'}`,
    ...(group.count > 1 && group.example !== group.pattern ? [`  Grouped as: ${group.pattern}`] : []),
    ...(group.state !== 'parked' && group.followers ? [followersText(group.followers, name, connection)] : []),
    `  ${commandLine(COMMANDS[group.state], flags, connection)}`,
    ...(group.state !== 'retrying' && group.example.includes(ALLOW_FLAG) ? stale : []),
  ]
    .map(printable)
    .join('\n');
}

function followersText(followers: number, destination: string, connection: ConnectionOptions): string {
  const list = commandLine(['keys', 'blocked'], { destination }, connection);
  return `  Held back: ${pluralize(followers, 'later event')}. See \`${list}\`.`;
}
