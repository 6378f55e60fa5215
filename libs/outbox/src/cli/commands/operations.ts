import { mergeOperations } from '../../operations/audit/merge-operations.js';
import type { Answer } from '../answer.js';
import { addCommand, type Call, type Shelf, withLimit } from '../command.js';
import { table } from '../print/table.js';
import { when } from '../print/when.js';
import { sidesOf } from '../sides.js';

export function addOperations(shelf: Shelf): void {
  withLimit(addCommand(shelf, shelf.program, 'operations', 'show the audit log, newest first', work));
}

async function work({ session, options, terminal }: Call<{ readonly limit: number }>): Promise<Answer> {
  const { hasOutbox, hasInbox } = await sidesOf(session);
  const logs = [
    hasOutbox ? await (await session.outbox()).operations.list(options) : [],
    hasInbox ? await (await session.inboxDatabase()).audit.list(options.limit, (text) => terminal.say(text)) : [],
  ];
  const operations = mergeOperations(logs, options.limit);
  const shown = table(operations, [
    ['id', ({ id }) => id],
    ['at', ({ at }) => when(at)],
    ['by', ({ by }) => by],
    ['action', ({ action }) => action],
    ['affected', ({ affected }) => affected],
    ['details', ({ details }) => JSON.stringify(details)],
    ['reason', ({ reason }) => reason],
  ]);
  return { data: { operations }, text: operations.length === 0 ? 'The audit log is empty.' : shown };
}
