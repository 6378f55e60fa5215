import type { Command } from 'commander';
import type { ParkedGroup } from '../../brokers/shared/parking/failed-message-store.js';
import { parseCause } from '../../operations/input/parse-cause.js';
import type { FailureGroup } from '../../operations/search/event-views.js';
import type { Answer } from '../answer.js';
import { addCommand, type Call, type Shelf, withEndpoint, withLimit } from '../command.js';
import { visible } from '../print/table.js';
import { when } from '../print/when.js';
import { sidesOf } from '../sides.js';
import { receiverText } from './event-words.js';

const COMMANDS = {
  retrying: 'events retry --destination',
  dead: 'dead-letters redrive --destination',
  parked: 'inbox redrive --consumer',
} as const;

export function addFailures(shelf: Shelf): void {
  const description = 'group retrying events, dead letters and parked messages by cause';
  withEndpoint(withLimit(addCommand(shelf, shelf.program, 'failures', description, work)));
}

export function withCause(command: Command): Command {
  return command.option('--cause <id>', 'with this cause, as listed by "outbox failures"', parseCause);
}

async function work({
  session,
  options,
}: Call<{ readonly limit: number; readonly endpoint?: string }>): Promise<Answer> {
  const { limit, endpoint } = options;
  const { hasOutbox, hasInbox } = await sidesOf(session);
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
    `${group.count} ${group.state} at ${receiverText(name, endpoint)}, oldest ${when(group.oldest)}`,
    `  ${group.pattern || 'No error was kept.'}`,
    `  outbox ${COMMANDS[group.state]} ${shellWord(name)}${endpointFlag} --cause ${group.cause}`,
  ]
    .map(visible)
    .join('\n');
}

function shellWord(text: string): string {
  return /^[\w.:/-]+$/.test(text) ? text : `'${text.replaceAll("'", `'\\''`)}'`;
}
