import type { ParkedGroup } from '../../brokers/shared/parking/failed-message-store.js';
import type { FailureGroup } from '../../operations/search/event-views.js';
import { withLimit } from '../arguments.js';
import { addCommand, type CommandContext, type CommandResult, type Invocation } from '../command.js';
import { withFilter } from '../selection.js';
import { findComponents } from '../session.js';
import { formatTime, printable } from '../terminal.js';
import { receiverText } from './format-events.js';

const COMMANDS = {
  retrying: 'events retry --destination',
  dead: 'dead-letters redrive --destination',
  parked: 'inbox redrive --consumer',
} as const;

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
  const groups = found.sort((one, other) => other.count - one.count).slice(0, limit);
  const hasMore = found.length > limit;
  const texts = [...groups.map(groupText), ...(hasMore ? ['There are more groups. Raise --limit to list them.'] : [])];
  return { data: { groups, hasMore }, text: texts.join('\n\n') || 'No failures.' };
}

function groupText(group: FailureGroup | ParkedGroup): string {
  const name = group.state === 'parked' ? group.consumer : group.destination;
  const endpoint = group.state === 'parked' ? undefined : group.endpoint;
  const endpointFlag = endpoint === undefined ? '' : ` --endpoint ${shellWord(endpoint)}`;
  return [
    `${group.count} ${group.state} at ${receiverText(name, endpoint)}, oldest ${formatTime(group.oldest)}`,
    `  ${group.pattern || 'No error was kept.'}`,
    `  outbox ${COMMANDS[group.state]} ${shellWord(name)}${endpointFlag} --cause ${group.cause}`,
  ]
    .map(printable)
    .join('\n');
}

function shellWord(text: string): string {
  return /^[\w.:/-]+$/.test(text) ? text : `'${text.replaceAll("'", `'\\''`)}'`;
}
