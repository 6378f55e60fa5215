import { mergeOperations } from '../../operations/audit/operation-log.service.js';
import { type Limit, withLimit } from '../arguments.js';
import { addCommand, type CommandContext, type CommandResult, type Invocation } from '../command.js';
import { findComponents } from '../session.js';
import { formatTime, table } from '../terminal.js';

export function addOperations(cli: CommandContext): void {
  withLimit(addCommand(cli, cli.program, 'operations', 'show the audit log, newest first', listOperations));
}

async function listOperations({ session, options, terminal }: Invocation<Limit>): Promise<CommandResult> {
  const { hasOutbox, hasInbox } = await findComponents(session);
  const logs = [
    hasOutbox ? await (await session.outbox()).operations.list(options) : [],
    hasInbox ? await (await session.inboxDatabase()).audit.list(options.limit, (text) => terminal.log(text)) : [],
  ];
  const operations = mergeOperations(logs, options.limit);
  const shown = table(operations, [
    ['id', ({ id }) => id],
    ['at', ({ at }) => formatTime(at)],
    ['by', ({ by }) => by],
    ['action', ({ action }) => action],
    ['affected', ({ affected }) => affected],
    ['details', ({ details }) => JSON.stringify(details)],
    ['reason', ({ reason }) => reason],
  ]);
  return { data: { operations }, text: operations.length === 0 ? 'The audit log is empty.' : shown };
}
