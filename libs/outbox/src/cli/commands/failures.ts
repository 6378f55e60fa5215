import type { Command } from 'commander';
import { parseCause } from '../../ops/index.js';
import type { ParkedGroup } from '../../store/inbox/index.js';
import type { FailureGroup } from '../../store/search/index.js';
import type { Answer } from '../answer.js';
import { addCommand, type Call, type Shelf, withLimit } from '../command.js';
import { visible } from '../print/table.js';
import { when } from '../print/when.js';
import { sidesOf } from '../sides.js';

const COMMANDS = {
  retrying: 'events retry --destination',
  dead: 'dead-letters redrive --destination',
  parked: 'inbox redrive --consumer',
} as const;

export function addFailures(shelf: Shelf): void {
  withLimit(
    addCommand(
      shelf,
      shelf.program,
      'failures',
      'group retrying events, dead letters and parked messages by cause',
      work,
    ),
  );
}

export function withCause(command: Command): Command {
  return command.option('--cause <id>', 'with this cause, as listed by "outbox failures"', parseCause);
}

async function work({ session, options: { limit } }: Call<{ readonly limit: number }>): Promise<Answer> {
  const { hasOutbox, hasInbox } = await sidesOf(session);
  const found = [
    ...(hasOutbox ? await (await session.outbox()).events.failures({ limit: limit + 1 }) : []),
    ...(hasInbox ? await (await session.inbox()).failed.groups() : []),
  ];
  const groups = found.sort((one, other) => other.count - one.count).slice(0, limit);
  const hasMore = found.length > limit;
  const texts = [...groups.map(groupText), ...(hasMore ? ['There are more groups. Raise --limit to list them.'] : [])];
  return { data: { groups, hasMore }, text: texts.join('\n\n') || 'No failures.' };
}

function groupText(group: FailureGroup | ParkedGroup): string {
  const name = group.state === 'parked' ? group.consumer : group.destination;
  const quoted = /^[\w.:/-]+$/.test(name) ? name : `'${name.replaceAll("'", `'\\''`)}'`;
  return [
    `${group.count} ${group.state} at ${name}, oldest ${when(group.oldest)}`,
    `  ${group.pattern || 'No error was kept.'}`,
    `  outbox ${COMMANDS[group.state]} ${quoted} --cause ${group.cause}`,
  ]
    .map(visible)
    .join('\n');
}
