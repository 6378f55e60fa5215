import { unknownTypeWarning } from '../../core/config/resolve-retention.js';
import { monotonicMs } from '../../core/support/timing.js';
import { durationInWords } from '../../operations/doctor/in-words.js';
import type { Repaired, TableRecovery } from '../../operations/recovery/table-recovery.js';
import { durationMs, wholeNumber, withChange } from '../arguments.js';
import { addCommand, type CommandContext, type CommandResult, type Invocation } from '../command.js';
import { findAggregateTypes } from '../configuration/accepted-types.js';
import { type ChangeOptions, runConfirmed } from '../confirm.js';
import { findComponents, type Session } from '../session.js';
import { Failure, type ProgressOptions, pluralize, progressReporter, UsageError } from '../terminal.js';

const NOTHING: Repaired = { advanced: [], reordered: 0 };

interface RetentionCommandOptions extends ChangeOptions, ProgressOptions {
  readonly olderThan?: number;
  readonly batchSize?: number;
}

export function addRetention(cli: CommandContext): void {
  const group = cli.program.command('retention').description('delete old events');
  withChange(addCommand(cli, group, 'run', 'remove old events that were delivered everywhere', run))
    .option(
      '--older-than <duration>',
      'minimum age, such as 12h or 30d (default: the configured retention)',
      durationMs,
    )
    .option('--batch-size <rows>', 'rows removed by one statement (default: 1000)', wholeNumber(1, 100_000))
    .option('--progress', 'show progress');
}

async function run({ session, options, terminal }: Invocation<RetentionCommandOptions>): Promise<CommandResult> {
  const configured = session.outboxOptions?.retention;
  const olderThanMs = options.olderThan ?? configured?.deliveredForMs ?? Infinity;
  // --older-than may be shorter than the period of an aggregate type.
  const shorter = Object.entries(configured?.aggregateTypes ?? {}).filter(
    ([, { deliveredForMs }]) => deliveredForMs < olderThanMs,
  );
  if (olderThanMs === Infinity && shorter.length === 0) {
    throw new UsageError('no retention period. Pass --older-than 30d, or configure "retention".');
  }
  const knownTypes = findAggregateTypes(session);
  const warnings = [
    ...(options.olderThan === undefined ? (configured?.periodWarnings ?? []) : []),
    ...(knownTypes === undefined ? [] : shorter.flatMap(([type]) => unknownTypeWarning(type, knownTypes))),
  ];
  for (const warning of warnings) terminal.log(`Warning: ${warning}`);
  const { retention } = await session.outbox();
  const summary = [
    ...(olderThanMs === Infinity ? [] : [describeRemoval('events', olderThanMs)]),
    ...shorter.map(([type, { deliveredForMs }]) =>
      describeRemoval(`events of the aggregate type ${type}`, deliveredForMs),
    ),
  ].join(' ');
  const periods = { olderThanMs, ...(shorter.length > 0 && { aggregateTypes: Object.fromEntries(shorter) }) };
  const askedAtMs = monotonicMs();
  return runConfirmed({ summary, data: periods }, options, terminal, async () => {
    // Events that have reached the age while the prompt was open stay.
    const waitedMs = Math.floor(monotonicMs() - askedAtMs);
    const aggregateTypes = Object.fromEntries(
      shorter.map(([type, period]) => [type, { ...period, deliveredForMs: period.deliveredForMs + waitedMs }]),
    );
    const confirmed = { olderThanMs: olderThanMs + waitedMs, ...(shorter.length > 0 && { aggregateTypes }) };
    const progress = progressReporter(terminal, options);
    progress.show('removing …');
    const { batchSize } = options;
    const pruned = await retention.prune({ ...confirmed, ...(batchSize && { batchSize }) }, terminal.signal);
    progress.end();
    const isStopped = terminal.signal.aborted;
    const text = `${pluralize(pruned.events, 'event')} and ${pluralize(pruned.deliveries, 'delivery record')} removed${isStopped ? ', then stopped' : ''}.`;
    return { data: { ...pruned, isStopped }, text, hasProblem: isStopped };
  });
}

function describeRemoval(events: string, olderThanMs: number): string {
  return `Remove ${events} that were delivered everywhere and are older than ${durationInWords(olderThanMs)}.`;
}

export function addRepair(cli: CommandContext): void {
  const description = 'repair the tables after a restore or logical replication';
  withChange(addCommand(cli, cli.program, 'repair', description, repair));
}

async function repair({ session, options, terminal }: Invocation<ChangeOptions>): Promise<CommandResult> {
  const components = await findComponents(session);
  const inboxRecovery = components.hasInbox ? (await session.inbox()).recovery : undefined;
  await requireExaminable(components.hasOutbox ? (await session.outbox()).recovery : undefined);
  await requireExaminable(inboxRecovery);
  const summary =
    'Advance the sequences that are behind, restore the order of the queue, and mark restored events as read from the WAL. Emits wait while the queue is repaired.';
  return runConfirmed({ summary, data: {} }, options, terminal, async () => {
    const outbox = components.hasOutbox ? await repairOutbox(session) : { ...NOTHING, markedRead: 0 };
    const inbox = await inboxRecovery?.repair();
    const data = { ...outbox, advanced: [...outbox.advanced, ...(inbox?.advanced ?? [])] };
    const lines = data.advanced.map((table) => `The sequence of ${table} was advanced.`);
    if (data.reordered > 0) lines.push(`Moved to the end of the queue: ${pluralize(data.reordered, 'queued event')}.`);
    if (data.markedRead > 0)
      lines.push(`Marked as read from the WAL: ${pluralize(data.markedRead, 'restored event')}.`);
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
