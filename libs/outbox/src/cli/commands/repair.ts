import type { Repaired, TableRecovery } from '../../operations/recovery/table-recovery.js';
import type { Answer } from '../answer.js';
import { approved, type ChangeOptions } from '../approve.js';
import { Failure } from '../cli-error.js';
import { addCommand, type Call, type Shelf, withChange } from '../command.js';
import { counted } from '../print/counted.js';
import type { Session } from '../session.js';
import { sidesOf } from '../sides.js';

const NOTHING: Repaired = { advanced: [], reordered: 0 };

export function addRepair(shelf: Shelf): void {
  const description = 'repair the tables after a restore or logical replication';
  withChange(addCommand(shelf, shelf.program, 'repair', description, repair));
}

async function repair({ session, options, terminal }: Call<ChangeOptions>): Promise<Answer> {
  const sides = await sidesOf(session);
  const inboxRecovery = sides.hasInbox ? (await session.inbox()).recovery : undefined;
  await requireExaminable(sides.hasOutbox ? (await session.outbox()).recovery : undefined);
  await requireExaminable(inboxRecovery);
  const says =
    'Advance the sequences that are behind, restore the order of the queue, and mark restored events as read from the WAL. Emits wait while the queue is repaired.';
  return approved({ says, data: {} }, options, terminal, async () => {
    const outbox = sides.hasOutbox ? await repairOutbox(session) : { ...NOTHING, markedRead: 0 };
    const inbox = await inboxRecovery?.repair();
    const data = { ...outbox, advanced: [...outbox.advanced, ...(inbox?.advanced ?? [])] };
    const lines = data.advanced.map((table) => `The sequence of ${table} was advanced.`);
    if (data.reordered > 0) lines.push(`Moved to the end of the queue: ${counted(data.reordered, 'queued event')}.`);
    if (data.markedRead > 0) lines.push(`Marked as read from the WAL: ${counted(data.markedRead, 'restored event')}.`);
    return { data, text: lines.join('\n') || 'Nothing needed repair.' };
  });
}

async function requireExaminable(recovery: TableRecovery | undefined): Promise<void> {
  const tables = (await recovery?.findUnexaminable()) ?? [];
  if (tables.length === 0) return;
  throw new Failure(
    `this role cannot examine ${tables.join(', ')}: it lacks privileges on the tables or their sequences, or row-level security applies. Run the command as the owner of the tables. Nothing was changed.`,
  );
}

async function repairOutbox(session: Session): Promise<Repaired & { readonly markedRead: number }> {
  const { recovery, restoredEvents } = await session.outbox();
  const repaired = await recovery.repair();
  const { marked } = await restoredEvents.markRead();
  return { ...repaired, markedRead: marked };
}
