import type { INestApplicationContext } from '@nestjs/common';
import type { HoldStore, Line } from '../../brokers/shared/parking/hold-store.js';
import type { ParkedKey } from '../../brokers/shared/parking/parked-rows.js';
import { outboxToken } from '../../core/config/tokens.js';
import { classify } from '../../core/database/failure-cause.js';
import { PARKED_FILTER } from '../../core/manual-changes/filters.js';
import type { ManualChange } from '../../core/manual-changes/manual-change.js';
import { describeError } from '../../core/support/log-text.js';
import { parseId } from '../../operations/input/typed-text.js';
import { findLeftOut, type LeftOut } from '../../operations/parked-messages/left-out.js';
import { type ListedMessage, toListed } from '../../operations/parked-messages/listed-messages.js';
import { ParkedMessageService, unblockParked } from '../../operations/parked-messages/parked-message.service.js';
import { countOutcomes } from '../../operations/parked-messages/redrive-counts.js';
import type { RedriveResult } from '../../operations/parked-messages/redrive-run.js';
import { type OutOfOrder, withOutOfOrder } from '../arguments.js';
import { MOST_NAMED } from '../blocked-by-parked.js';
import { addCommand, type CommandContext, type CommandResult, type Invocation } from '../command.js';
import { type ConnectionOptions, commandLine } from '../command-line.js';
import { manualChangeOf, type RecordedChangeOptions, runConfirmed } from '../confirm.js';
import { type PageOptions, readPage, withPages } from '../pages.js';
import { filterOf, requireSelection, withFilter, withSelection } from '../selection.js';
import { CliError, Failure, pluralize, UsageError } from '../terminal.js';
import { followerLines, leftOutLines, leftOutPreview, parkedText, reasonsText } from './format-parked.js';

interface FilterOptions {
  readonly consumer?: string;
  readonly cause?: string;
}

type InboxChange = FilterOptions & RecordedChangeOptions & { readonly all?: boolean };
type Unblocking = 'discard' | 'release';
type StartApplication = () => Promise<INestApplicationContext>;

const STARTS_APPLICATION =
  'This starts the application, whose dispatcher and consumers also run until the command ends.';
const SET_APP = 'Set "app" in the configuration to a function that starts the application';

const NONE_LEFT_OUT: LeftOut = { behind: [], passed: [] };

const UNBLOCKINGS = {
  discard: { verb: 'Discard', done: 'discarded', effect: 'they will never be processed' },
  release: {
    verb: 'Release',
    done: 'released',
    effect: 'they stay parked, and later events of their aggregates pass them',
  },
} as const;

export function addInbox(cli: CommandContext): void {
  const group = cli.program.command('inbox').description('manage messages that a consumer could not process');
  withPages(withFilter(addCommand(cli, group, 'parked', 'list them, oldest first', parked), PARKED_FILTER)).option(
    '--blocked-by <id>',
    'list the messages that wait behind this one',
  );
  const redriveCommand = addCommand(cli, group, 'redrive [ids...]', 'start the application and process them', redrive);
  withOutOfOrder(withSelection(redriveCommand, PARKED_FILTER));
  withSelection(addCommand(cli, group, 'discard [ids...]', 'discard them permanently', discard), PARKED_FILTER);
  const description = 'let later events of their aggregates pass them';
  withSelection(addCommand(cli, group, 'release [ids...]', description, release), PARKED_FILTER);
}

async function parked({
  session,
  options,
}: Invocation<FilterOptions & PageOptions & { readonly blockedBy?: string }>): Promise<CommandResult> {
  const heldBy = options.blockedBy === undefined ? undefined : parseId(options.blockedBy, 'row');
  const { failed } = await session.inbox();
  const filter = { ...filterOf(PARKED_FILTER, options), heldBy };
  const {
    items: messages,
    next,
    advice,
  } = await readPage(
    options,
    ({ id }: ListedMessage) => id,
    async ({ limit, after }) => (await failed.list({ ...filter, after }, limit)).map(toListed),
  );
  const none = heldBy === undefined ? 'No parked messages.' : `Nothing waits behind message ${heldBy}.`;
  return {
    data: { parked: messages, next },
    text: messages.length === 0 ? none : `${parkedText(messages, options)}${advice}`,
  };
}

async function redrive(call: Invocation<InboxChange & OutOfOrder>): Promise<CommandResult> {
  const { session, options, terminal } = call;
  const { app } = session.config ?? {};
  if (app === undefined)
    throw new UsageError(`redriving calls the application's handlers. ${SET_APP}. Nothing was changed.`);
  await session.requireConfiguredDatabase();
  const { messages, followers } = await selectForChange(call, 'redrive');
  const { failed } = await session.inboxDatabase();
  const selected = messages.map(({ id }) => id);
  const leftOut = options.allowOutOfOrder ? NONE_LEFT_OUT : await findLeftOut(failed, selected);
  const behind = new Set(leftOut.behind);
  // The application decides on those that may have been passed, because only it knows the options of their handlers.
  const filter = { ids: selected.filter((id) => !behind.has(id)) };
  const count = filter.ids.length - leftOut.passed.length;
  const andThen = followers === 0 ? '' : `, and then ${pluralize(followers, 'waiting message')}`;
  const summary = [
    `Process ${pluralize(count, 'parked message')} now${andThen}.`,
    ...leftOutPreview(leftOut),
    ...(filter.ids.length > 0 ? [STARTS_APPLICATION] : []),
  ].join(' ');
  const data = {
    selected: count,
    followers,
    ...(count < selected.length && { leftOut: [...behind, ...leftOut.passed] }),
  };
  return runConfirmed({ summary, data }, options, terminal, async () => {
    const run = async (service: ParkedMessageService): Promise<RedriveResult> => {
      requireSameMessages(messages, await service.keys(filter));
      return service.redrive(filter, changeOf(options), { allowOutOfOrder: options.allowOutOfOrder });
    };
    const ran = filter.ids.length === 0 ? { processed: [], failed: [] } : await inApplication(app, run);
    const result = withLeftOut(ran, leftOut.behind);
    const counts = countOutcomes(result, selected);
    const failedAgain = counts.failed === 0 ? '' : `, ${counts.failed} failed again. ${reasonsText(options)}`;
    const lines = [
      `${result.processed.length} processed${failedAgain}.`,
      ...followerLines(counts, options),
      ...(await leftOutLines(result.leftOut ?? [], failed, options)),
    ];
    return {
      data: result,
      text: lines.join('\n'),
      hasProblem: result.failed.length > 0 || Boolean(result.followers?.waiting),
    };
  });
}

function withLeftOut(result: RedriveResult, ids: readonly string[]): RedriveResult {
  if (ids.length === 0) return result;
  return { ...result, failed: [...result.failed, ...ids], leftOut: [...(result.leftOut ?? []), ...ids] };
}

/** The application ignores `--schema`, and the same ids can name other messages in its own inbox. */
function requireSameMessages(selected: readonly ParkedKey[], ofApplication: readonly ParkedKey[]): void {
  const messageIds = new Map(selected.map(({ id, messageId }) => [id, messageId]));
  if (ofApplication.every(({ id, messageId }) => messageIds.get(id) === messageId)) return;
  throw new UsageError(
    'the application uses another inbox than this command. Use a configuration file whose "app" has the selected one. Nothing was changed.',
  );
}

function discard(call: Invocation<InboxChange>): Promise<CommandResult> {
  return unblock('discard', call, changeOf(call.options));
}

function release(call: Invocation<InboxChange>): Promise<CommandResult> {
  return unblock('release', call, manualChangeOf(call.options));
}

/** Changes the tables that the command has selected from. The application only runs what then waits in them. */
async function unblock(
  action: Unblocking,
  call: Invocation<InboxChange>,
  change: ManualChange,
): Promise<CommandResult> {
  const { session, options, terminal } = call;
  const { verb, done, effect } = UNBLOCKINGS[action];
  const { messages, followers } = await selectForChange(call, action);
  const { failed, audit } = await session.inboxDatabase();
  const hasApp = session.config?.app !== undefined;
  if (hasApp && followers > 0) await session.requireConfiguredDatabase();
  const waiting = pluralize(followers, 'waiting message');
  const andThen = hasApp
    ? ` ${waiting} will then be processed. ${STARTS_APPLICATION}`
    : ` ${waiting} will stay parked until a redrive, because the configuration has no "app".`;
  const summary = `${verb} ${pluralize(messages.length, 'parked message')}: ${effect}.${followers > 0 ? andThen : ''}`;
  return runConfirmed({ summary, data: { selected: messages.length, followers } }, options, terminal, async () => {
    const { count, lines } = await unblockParked(failed, audit, { ...change, action, messages }, terminal.log);
    const { result, texts, hasProblem } = await runFollowers(call, failed.holds, lines);
    return {
      data: { [done]: count, ...result },
      text: [`${pluralize(count, 'parked message')} ${done}.`, ...texts].join('\n'),
      hasProblem,
    };
  });
}

/** Starts the application if a message can run now, and says what remains. No result if nothing waits. */
async function runFollowers(
  { session, options, terminal }: Invocation<InboxChange>,
  holds: HoldStore,
  lines: readonly Line[],
): Promise<{
  readonly result?: Omit<RedriveResult, 'processed'>;
  readonly texts: readonly string[];
  readonly hasProblem: boolean;
}> {
  const { app } = session.config ?? {};
  let remaining = await readRemaining(holds, lines);
  if (remaining.waiting === 0) return { texts: [], hasProblem: false };
  let ran: Omit<RedriveResult, 'processed'> | undefined;
  if (app !== undefined && remaining.next.length > 0) {
    try {
      await session.requireConfiguredDatabase();
      ran = await inApplication(app, (service) => service.runFollowers(lines));
    } catch (error) {
      // The change has been made, so the command must still report it.
      terminal.log(`Could not process the waiting messages: ${describeError(error)}`);
    }
    remaining = await readRemaining(holds, lines);
  }
  const followers = { processed: ran?.followers?.processed ?? 0, waiting: remaining.waiting };
  const result = { failed: ran?.failed ?? [], followers };
  const step =
    app === undefined ? `${SET_APP}, or redrive in the dashboard. With "app", continue with:` : 'To continue:';
  const advice = remaining.next.length === 0 ? [] : [`${step}\n  ${redriveCommandFor(remaining.next, options)}`];
  return {
    result,
    texts: [...followerLines(countOutcomes(result), options), ...advice],
    hasProblem: result.failed.length + remaining.next.length > 0,
  };
}

interface Remaining {
  readonly waiting: number;
  /** The untried messages that are now the first of their aggregates. */
  readonly next: readonly { readonly id: string; readonly error: string }[];
}

async function readRemaining(holds: HoldStore, lines: readonly Line[]): Promise<Remaining> {
  let waiting = 0;
  const next: Remaining['next'][number][] = [];
  for (const line of lines) {
    const first = await holds.next(line);
    if (first?.isUntried) next.push({ id: first.id, error: first.error });
    if (first !== undefined) waiting += await holds.countUntried(line);
  }
  return { waiting, next };
}

/** All untried messages have the same cause, which selects them if there are too many to name. */
function redriveCommandFor(messages: Remaining['next'], connection: ConnectionOptions): string {
  const cause = messages[MOST_NAMED] && classify(messages[MOST_NAMED].error).cause;
  const ids = cause === undefined ? messages.map(({ id }) => id) : [];
  return commandLine(['inbox', 'redrive', ...ids], { cause, reason: 'unblocked' }, connection);
}

/** @throws UsageError without a filter or --all; Failure if nothing matches. */
async function selectForChange(
  { session, options, args }: Invocation<InboxChange>,
  action: 'redrive' | Unblocking,
): Promise<{
  readonly messages: readonly ParkedKey[];
  readonly followers: number;
}> {
  const given = filterOf(PARKED_FILTER, options, args);
  requireSelection(given, options.all);
  const { failed } = await session.inbox();
  const messages = await failed.keys(given, action);
  if (messages.length === 0) {
    const wanted = action === 'release' ? 'parked message that blocks an aggregate' : 'parked message';
    const hasUntried =
      args.length === 0 && (await failed.list(given, 1)).some(({ followers }) => followers !== undefined);
    const advice = hasUntried ? ` A message that was never tried needs a redrive. To ${action} it, pass its id.` : '';
    throw new Failure(`no ${wanted} matches. Nothing was changed.${advice}`);
  }
  return { messages, followers: await failed.holds.countFollowers(messages.map(({ id }) => id)) };
}

/** `--reason` is optional here, because existing scripts do not pass it. */
function changeOf(options: InboxChange): ManualChange {
  return manualChangeOf({ ...options, reason: options.reason ?? 'no reason given' });
}

async function inApplication<Result>(
  app: StartApplication,
  work: (service: ParkedMessageService) => Promise<Result>,
): Promise<Result> {
  const application = await startApplication(app);
  try {
    return await work(application.get(outboxToken(ParkedMessageService, undefined), { strict: false }));
  } finally {
    await application.close();
  }
}

async function startApplication(app: StartApplication): Promise<INestApplicationContext> {
  try {
    return await app();
  } catch (error) {
    if (error instanceof CliError) throw error;
    throw new Failure(`the application did not start: ${describeError(error)}.`, error);
  }
}
