import { BLOCKED_KEY_FILTER, REPLAY_FILTER } from '../../core/manual-changes/filters.js';
import { printable } from '../../core/support/log-text.js';
import { REPLAY_EFFECT, type ReplayFilter, type ReplayPreview } from '../../operations/replay/replay.service.js';
import { warnOfUnconfigured } from '../../operations/replay/unconfigured-warning.js';
import { type OutOfOrder, type Repeats, wholeNumber, withOutOfOrder, withRate, withRepeats } from '../arguments.js';
import { addCommand, type CommandContext, type CommandResult, type Invocation } from '../command.js';
import { commandLine } from '../command-line.js';
import { manualChangeOf, type RecordedChangeOptions, runConfirmed } from '../confirm.js';
import { explainHolds } from '../holds.js';
import { filterOf, requireKnownDestination, requireSelection, withFilter, withSelection } from '../selection.js';
import { leftOutData, leftOutText, warnAboutShortfall } from '../shortfall.js';
import {
  Failure,
  formatTime,
  type ProgressOptions,
  pluralize,
  progressReporter,
  table,
  UsageError,
} from '../terminal.js';

const MOST_SUGGESTED = 5;

interface ReplayCommandOptions extends ReplayFilter, RecordedChangeOptions, ProgressOptions, OutOfOrder, Repeats {
  readonly all?: boolean;
  readonly perSecond?: number;
  readonly atMost?: number;
}

export function addReplay(cli: CommandContext): void {
  const command = addCommand(cli, cli.program, 'replay [event-ids...]', 'send delivered events again', replay);
  withRate(withSelection(withRepeats(command), [...BLOCKED_KEY_FILTER, 'emittedBefore', 'emittedAfter']));
  withOutOfOrder(withFilter(command, ['type']))
    .option('--include-discarded', 'also send discarded events')
    .option('--at-most <count>', 'fail if more events match (default: 100000)', wholeNumber(1, 1_000_000))
    .option('--progress', 'show progress');
}

async function replay({ session, options, args, terminal }: Invocation<ReplayCommandOptions>): Promise<CommandResult> {
  const change = manualChangeOf(options);
  const { perSecond, atMost, allowOutOfOrder, allowRepeats, dedupeWindow: dedupeWindowMs } = options;
  const allowed = { allowOutOfOrder, allowRepeats, dedupeWindowMs };
  const given = filterOf(REPLAY_FILTER, options, args);
  requireSelection(given, options.all);
  const services = await session.outbox();
  const selection = options.all ? { emittedBefore: await services.database.clock() } : given;
  const filter = { ...selection, ...(options.includeDiscarded && { includeDiscarded: true }) };
  const plan = await services.replays.plan(filter, allowed);
  const { destinations: preview, overtaken } = plan;
  if (plan.refusal !== undefined) {
    terminal.log(previewTable(preview));
    throw new UsageError(`no destination given. ${plan.refusal} Pass --destination. Nothing was changed.`);
  }
  const matched = preview[0]?.count ?? 0;
  // A retired destination is known only by its events.
  if (matched === 0) await requireKnownDestination(given.destination, session);
  await suggestBackfill({ session, options, terminal }, selection, matched);
  if (matched === 0) {
    const discarded = await services.replays.countDiscarded(filter);
    const advice =
      discarded === 0 ? '' : ` To send ${pluralize(discarded, 'discarded event')}, add --include-discarded.`;
    throw new Failure(`no delivered event matches. Nothing was changed.${advice}`);
  }
  if (plan.repeats !== undefined) {
    throw new Failure(`nothing was replayed. ${printable(plan.repeats)} Select later events, or pass --allow-repeats.`);
  }
  const exceptIds = [...plan.exceptIds, ...overtaken.map(({ eventId }) => eventId)];
  const selected = await services.replays.select(plan.filter, { atMost, exceptIds });
  const total = selected.length;
  if (total === 0) throw new Failure(`nothing was replayed.${leftOutText(overtaken)}`);
  const unconfigured = await warnOfUnconfigured(services.destinations, preview);
  for (const warning of [unconfigured, await services.replays.warnOfOlderData(selected)])
    if (warning !== undefined) terminal.log(printable(warning));
  const summary = `Send ${pluralize(total, 'event')} again.${leftOutText(overtaken)}`;
  const data = { preview, ...leftOutData(overtaken) };
  const details = `${previewTable(preview)}\n\n${REPLAY_EFFECT}`;
  return runConfirmed({ summary, details, data }, options, terminal, async () => {
    const progress = progressReporter(terminal, options);
    const queued = await services.replays.replay(plan.filter, change, {
      perSecond,
      atMost,
      ...allowed,
      exceptIds,
      confirmedIds: selected.map(({ eventId }) => eventId),
      signal: terminal.signal,
      onProgress: (done, of) => progress.show(`${done} of ${of} queued`),
    });
    progress.end();
    warnAboutShortfall(terminal, total - queued);
    await explainHolds({ session, options, terminal }, given);
    const isStopped = terminal.signal.aborted;
    return {
      data: { queued, isStopped, ...leftOutData(overtaken) },
      text: `${queued} queued${isStopped ? ', then stopped' : ''}.${leftOutText(overtaken)}`,
      hasProblem: isStopped || overtaken.length > 0,
    };
  });
}

/** Most destinations take only some types, so other types are named only if the replay has nothing to send. */
async function suggestBackfill(
  { session, options, terminal }: Omit<Invocation<ReplayCommandOptions>, 'args'>,
  filter: ReplayFilter,
  replayed: number,
): Promise<void> {
  const { destination = '', eventIds, aggregateType, aggregateId, emittedAfter, emittedBefore } = filter;
  const found = await (await session.outbox()).replays.findNeverHad(filter);
  const missed = found.filter(({ hasOthers }) => hasOthers || replayed === 0);
  const period = { 'emitted-after': emittedAfter?.toISOString(), 'emitted-before': emittedBefore?.toISOString() };
  const wider = [eventIds, aggregateType, aggregateId].some((given) => given !== undefined)
    ? ' A backfill cannot select by id or aggregate: it also sends the other events of that type and period that the destination never had.'
    : '';
  for (const { type, count } of missed.slice(0, MOST_SUGGESTED)) {
    const command = commandLine(['backfill', destination, '--dry-run'], { type, ...period }, options);
    const fact = `${destination} never had ${pluralize(count, 'selected event')} of type ${type}, which a replay does not send.`;
    terminal.log(`${printable(fact)}${wider} To preview a backfill, run:\n  ${command}`);
  }
}

function previewTable(preview: readonly ReplayPreview[]): string {
  return table(preview, [
    ['destination', ({ destination }) => destination],
    ['events', ({ count }) => count],
    ['oldest', ({ oldest }) => formatTime(oldest)],
    ['newest', ({ newest }) => formatTime(newest)],
  ]);
}
