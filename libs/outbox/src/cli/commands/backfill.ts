import { printable } from '../../core/support/log-text.js';
import {
  type BackfillFilter,
  type BackfillPreview,
  type BackfillResult,
  refuseWebhookDestination,
} from '../../operations/backfill/backfill.service.js';
import { withRate, withRecordedChange } from '../arguments.js';
import { addCommand, type CommandContext, type CommandResult, type Invocation } from '../command.js';
import { findUnacceptedTypes } from '../configuration/accepted-types.js';
import { manualChangeOf, type RecordedChangeOptions, runConfirmed } from '../confirm.js';
import { explainHolds } from '../holds.js';
import { requireKnownDestination, withFilter } from '../selection.js';
import { warnAboutShortfall } from '../shortfall.js';
import {
  Failure,
  formatTime,
  type ProgressOptions,
  pluralize,
  progressReporter,
  table,
  UsageError,
} from '../terminal.js';
import { discardedAdvice, emptyTypeWarnings, unacceptedTypeWarning } from './backfill-warnings.js';

interface BackfillCommandOptions extends RecordedChangeOptions, ProgressOptions {
  readonly type?: readonly string[];
  readonly emittedBefore?: Date;
  readonly emittedAfter?: Date;
  readonly replaces?: string;
  readonly allowOutOfOrder?: boolean;
  readonly perSecond?: number;
}

const CHECK_TYPES =
  'Check that a listener accepts each type: other events stay in its queue, and ordered ones hold back their aggregates.';

const REPEATED_WORK = [
  'If other code did this work before, --emitted-after must exclude that time, or the work is repeated.',
  'A renamed listener repeats the work that it did under its old name, unless you pass --replaces.',
];

export function addBackfill(cli: CommandContext): void {
  const description = 'send a destination the stored events that it never had';
  const command = addCommand(cli, cli.program, 'backfill <destination>', description, backfill);
  command.option('--type <type>', 'event type; can be repeated', (type, earlier: string[] = []) => [...earlier, type]);
  withRate(withRecordedChange(withFilter(command, ['emittedBefore', 'emittedAfter']), { repeatable: ['type'] }))
    .option('--replaces <destination>', 'send the events that wait for this former name, instead of --type')
    .option('--allow-out-of-order', 'also send ordered events that follow a newer one of their aggregate')
    .option('--progress', 'show progress');
  const dismissal = 'end the condition "missed events" without a backfill; retention may then delete them';
  withRecordedChange(addCommand(cli, cli.program, 'dismiss-missed <destination>', dismissal, dismissMissed));
}

async function dismissMissed({
  session,
  options,
  args,
  terminal,
}: Invocation<RecordedChangeOptions>): Promise<CommandResult> {
  const change = manualChangeOf(options);
  const [destination = ''] = args;
  const { backfills } = await session.outbox();
  await requireKnownDestination(destination, session);
  const summary = `Dismiss the events that ${destination} has missed: it does not get them, and retention may delete them.`;
  return runConfirmed({ summary, data: { destination } }, options, terminal, async () => {
    const isChanged = await backfills.dismissMissed(destination, change);
    const text = `${destination} ${isChanged ? 'is no longer' : 'was not'} reported as missing events.`;
    return { data: { destination, isChanged }, text };
  });
}

async function backfill(call: Invocation<BackfillCommandOptions>): Promise<CommandResult> {
  const { session, options, args, terminal } = call;
  const { type, replaces, emittedAfter, emittedBefore, allowOutOfOrder = false, perSecond } = options;
  const [destination = ''] = args;
  if (type === undefined && replaces === undefined)
    throw new UsageError('--type is missing: name the events to send. Nothing was changed.');
  const change = manualChangeOf(options);
  refuseWebhookDestination(destination);
  const { backfills, database } = await session.outbox();
  await requireKnownDestination(destination, session);
  const types = type ?? (await backfills.typesWaitingFor(String(replaces)));
  if (types.length === 0) throw new Failure(`no event waits for ${replaces}. Nothing was changed.`);
  const filter = { destination, types, emittedAfter, emittedBefore, replaces };
  // Events that are emitted while the prompt is open have not been confirmed.
  const end = options.yes || options.dryRun ? undefined : endAt(await database.clock(), filter);
  const confirmed = { ...filter, emittedBefore: end ?? emittedBefore };
  const preview = await backfills.preview(confirmed);
  const older = await backfills.countOlder(filter);
  const unaccepted = findUnacceptedTypes(session, destination, [...new Set(types)]);
  const discarded = preview.discarded === undefined ? undefined : await backfills.findDiscarded(filter);
  // Standard error shows these with --yes and --json too.
  for (const warning of emptyTypeWarnings(preview)) terminal.log(warning);
  for (const type of unaccepted ?? []) terminal.log(unacceptedTypeWarning(destination, type));
  if (discarded !== undefined) terminal.log(discardedAdvice(filter, discarded, options));
  if (preview.count === 0) {
    const cause =
      discarded === undefined
        ? `${destination} has had every stored event of that type and period, or there is none`
        : `${destination} lacks only discarded events of that type and period`;
    throw new Failure(`no event matches: ${cause}. ${reachOf(preview, older)} Nothing was changed.`);
  }
  const total = allowOutOfOrder ? preview.count : preview.count - preview.outOfOrder;
  if (total === 0) throw new Failure(`${leftOut(preview)} Nothing was changed.`);
  const summary = `Send ${pluralize(total, 'event')} to ${destination}.`;
  const details = [describePreview(destination, preview, older, options), ...(unaccepted ? [] : [CHECK_TYPES])].join(
    '\n',
  );
  const data = { preview, ...(older > 0 && { older }) };
  return runConfirmed({ summary, details, data }, options, terminal, async () => {
    // With --yes, the preview has not been shown.
    if (options.yes && older > 0) terminal.log(olderLeftOut(older));
    const progress = progressReporter(terminal, options);
    const result = await backfills.backfill(confirmed, change, {
      allowOutOfOrder,
      perSecond,
      signal: terminal.signal,
      onProgress: (done, of) => progress.show(`${done} of ${of} queued`),
    });
    progress.end();
    const accountedFor = result.queued + result.outOfOrder + result.unsettled;
    warnAboutShortfall(terminal, preview.count - accountedFor);
    const later = end === undefined ? 0 : (await backfills.preview({ ...filter, emittedAfter: end })).count;
    if (later > 0) {
      terminal.log(
        `Warning: ${destination} still lacks ${pluralize(later, 'event')} from after the preview. Repeat the command.`,
      );
    }
    // After a resume, newer events would overtake those that are still missing.
    if (result.unsettled + later === 0 && !terminal.signal.aborted) await explainHolds(call, { destination });
    return report({ ...result, isStopped: terminal.signal.aborted }, preview);
  });
}

/** `now`, if it is within the filter's period. */
function endAt(now: Date, { emittedAfter, emittedBefore }: BackfillFilter): Date | undefined {
  const isWithin =
    (emittedAfter === undefined || emittedAfter < now) && (emittedBefore === undefined || now < emittedBefore);
  return isWithin ? now : undefined;
}

function describePreview(
  destination: string,
  preview: BackfillPreview,
  older: number,
  { allowOutOfOrder, replaces }: BackfillCommandOptions,
): string {
  const selected = table(
    [preview],
    [
      ['destination', () => destination],
      ['events', ({ count }) => count],
      ['oldest', ({ oldest }) => formatTime(oldest)],
      ['newest', ({ newest }) => formatTime(newest)],
    ],
  );
  const order = allowOutOfOrder
    ? `${pluralize(preview.outOfOrder, 'ordered event')} will follow a newer one of the same aggregate${examplesOf(preview)}.`
    : leftOut(preview);
  return [
    `${selected}\n`,
    ...(preview.types === undefined ? [] : [`${typeTable(preview.types)}\n`]),
    reachOf(preview, older),
    `A route's "when" is not applied: the destination gets every selected event.`,
    ...(replaces === undefined ? REPEATED_WORK : []),
    'A name that was retired gets the scheduled events that it lost then, if they have become due.',
    ...(preview.outOfOrder > 0 ? [order] : []),
  ].join('\n');
}

function typeTable(types: NonNullable<BackfillPreview['types']>): string {
  return table(types, [
    ['type', ({ type }) => type],
    ['events', ({ count }) => count],
  ]);
}

function reachOf({ logStartsAt }: BackfillPreview, older: number): string {
  const reach = logStartsAt ? `The event log reaches back to ${formatTime(logStartsAt)}.` : 'The event log is empty.';
  if (older === 0) return reach;
  return `${reach} ${olderLeftOut(older)} If it needs older events, change that time now: a later backfill leaves out ordered events that are older than those of this one.`;
}

function olderLeftOut(older: number): string {
  return `--emitted-after leaves out ${pluralize(older, 'older event')} that the destination never had.`;
}

function leftOut(preview: BackfillPreview): string {
  return `Left out: ${pluralize(preview.outOfOrder, 'ordered event')} that would follow a newer one of the same aggregate${examplesOf(preview)}. Check first that the destination can apply such an event late, and then pass --allow-out-of-order.`;
}

function examplesOf({ outOfOrderExamples = [] }: BackfillPreview): string {
  const names = outOfOrderExamples.map(({ aggregateType, aggregateId }) => `${aggregateType} ${aggregateId}`);
  return names.length === 0 ? '' : printable(`, such as ${names.join(', ')}`);
}

function report(data: BackfillResult & { readonly isStopped: boolean }, preview: BackfillPreview): CommandResult {
  const { queued, outOfOrder, unsettled, isStopped } = data;
  const changing = `Left out: ${pluralize(unsettled, 'ordered event')} of aggregates with events on their way. Repeat the command.`;
  const lines = [
    `${queued} queued${isStopped ? ', then stopped. Repeat the command to continue' : ''}.`,
    ...(outOfOrder > 0 ? [leftOut({ ...preview, outOfOrder })] : []),
    ...(unsettled > 0 ? [changing] : []),
  ];
  return { data, text: lines.join('\n'), hasProblem: isStopped || outOfOrder + unsettled > 0 };
}
