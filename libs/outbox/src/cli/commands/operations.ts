import { printable } from '../../core/support/log-text.js';
import { readAuditPage, summarize } from '../../operations/audit/audit-page.js';
import type { Operation } from '../../operations/audit/operation-log.service.js';
import { type Limit, withLimit } from '../arguments.js';
import { addCommand, type CommandContext, type CommandResult, type Invocation } from '../command.js';
import { findComponents } from '../session.js';
import { formatTime, table } from '../terminal.js';

interface OperationsOptions extends Limit {
  readonly after?: string;
}

export function addOperations(cli: CommandContext): void {
  const command = addCommand(cli, cli.program, 'operations', 'show the audit log, newest first', listOperations);
  withLimit(command).option('--after <cursor>', 'continue after the previous page');
}

async function listOperations({ session, options, terminal }: Invocation<OperationsOptions>): Promise<CommandResult> {
  const { hasOutbox, hasInbox } = await findComponents(session);
  const outbox = hasOutbox ? (await session.outbox()).operations : undefined;
  const inbox = hasInbox ? (await session.inboxDatabase()).audit : undefined;
  const page = await readAuditPage(
    {
      outbox: outbox && ((range) => outbox.list(range)),
      inbox: inbox && ((range) => inbox.list(range, (text) => terminal.log(text))),
    },
    options,
  );
  const [titles, ...rows] = table(page.operations, [
    ['id', ({ id }) => id],
    ['at', ({ at }) => formatTime(at)],
    ['by', ({ by }) => by],
    ['action', ({ action }) => action],
    ['affected', ({ affected }) => affected],
    ['reason', ({ reason }) => reason],
  ]).split('\n');
  // The details have lines of their own, because a table shortens its cells.
  const lines = page.operations.flatMap((operation, index) => [rows[index], ...detailLines(operation)]);
  const shown = [titles, ...lines].join('\n');
  const more = page.next === undefined ? '' : `\n\nFor older entries, add --after ${page.next}`;
  return { data: page, text: page.operations.length === 0 ? 'The audit log is empty.' : `${shown}${more}` };
}

function detailLines(operation: Operation): string[] {
  const deliveries = (operation.deliveries ?? []).map(({ eventId, type, aggregateType, aggregateId, destination }) =>
    type === undefined
      ? `${eventId} for ${destination}`
      : `${type} ${eventId} of ${aggregateType} ${aggregateId} for ${destination}`,
  );
  return [...deliveries, summarize(operation)].filter((text) => text !== '').map((text) => `    ${printable(text)}`);
}
