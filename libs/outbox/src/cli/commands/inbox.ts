import type { INestApplicationContext } from '@nestjs/common';
import type { ParkedMessageFilter } from '../../brokers/shared/parking/failed-message-store.js';
import type { ParkedKey, ParkedMessage } from '../../brokers/shared/parking/parked-rows.js';
import { outboxToken } from '../../core/config/tokens.js';
import { PARKED_FILTER } from '../../core/manual-changes/filters.js';
import type { ManualChange } from '../../core/manual-changes/manual-change.js';
import { describeError } from '../../core/support/log-text.js';
import { ParkedMessageService } from '../../operations/parked-messages/parked-message.service.js';
import { type Limit, type OutOfOrder, withLimit, withOutOfOrder } from '../arguments.js';
import { addCommand, type CommandContext, type CommandResult, type Invocation } from '../command.js';
import { commandLine } from '../command-line.js';
import { manualChangeOf, type RecordedChangeOptions, runConfirmed } from '../confirm.js';
import { filterOf, requireSelection, withFilter, withSelection } from '../selection.js';
import { CliError, Failure, formatTime, pluralize, table, UsageError } from '../terminal.js';

interface FilterOptions {
  readonly consumer?: string;
  readonly cause?: string;
}

type InboxChange = FilterOptions & RecordedChangeOptions & { readonly all?: boolean };

export function addInbox(cli: CommandContext): void {
  const group = cli.program.command('inbox').description('manage messages that a consumer could not process');
  withLimit(withFilter(addCommand(cli, group, 'parked', 'list them, oldest first', parked), PARKED_FILTER));
  const redriveCommand = addCommand(cli, group, 'redrive [ids...]', 'start the application and process them', redrive);
  withOutOfOrder(withSelection(redriveCommand, PARKED_FILTER));
  withSelection(addCommand(cli, group, 'discard [ids...]', 'discard them permanently', discard), PARKED_FILTER);
}

async function parked({ session, options }: Invocation<FilterOptions & Limit>): Promise<CommandResult> {
  const { failed } = await session.inbox();
  const messages = await failed.list(filterOf(PARKED_FILTER, options), options.limit);
  return {
    // Omit the body and headers, which may be confidential.
    data: { parked: messages.map(({ body, headers, ...rest }) => ({ ...rest, bytes: body.length })) },
    text: messages.length === 0 ? 'No parked messages.' : parkedTable(messages),
  };
}

async function redrive(call: Invocation<InboxChange & OutOfOrder>): Promise<CommandResult> {
  const { session, options, terminal } = call;
  const { app } = session.config ?? {};
  if (app === undefined) {
    throw new UsageError(
      'redriving calls the application\'s handlers. Set "app" in the configuration to a function that starts the application. Nothing was changed.',
    );
  }
  await session.requireConfiguredDatabase();
  const { filter, messages } = await selectForChange(call);
  const summary = `Process ${pluralize(messages.length, 'parked message')} now. This starts the application, whose dispatcher and consumers also run until the command ends.`;
  return runConfirmed({ summary, data: { selected: messages.length } }, options, terminal, async () => {
    const application = await startApplication(app);
    try {
      const token = outboxToken(ParkedMessageService, undefined);
      const service = application.get<ParkedMessageService>(token, { strict: false });
      const result = await service.redrive(filter, changeOf(options), { allowOutOfOrder: options.allowOutOfOrder });
      const { processed, failed } = result;
      return {
        data: result,
        text: `${processed.length} processed${failed.length === 0 ? '' : `, ${failed.length} failed again. For the reasons, run \`${commandLine(['failures'], {}, options)}\``}.`,
        hasProblem: failed.length > 0,
      };
    } finally {
      await application.close();
    }
  });
}

async function discard(call: Invocation<InboxChange>): Promise<CommandResult> {
  const { session, options, terminal } = call;
  const { messages } = await selectForChange(call, 'discard');
  const { failed, audit } = await session.inboxDatabase();
  const summary = `Discard ${pluralize(messages.length, 'parked message')}: they will never be processed.`;
  return runConfirmed({ summary, data: { selected: messages.length } }, options, terminal, async () => {
    const discarded = await audit.record(
      { ...changeOf(options), action: 'discard', messages },
      async () => (await failed.holds.discard(messages.map(({ id }) => id))).count,
      (text) => terminal.log(text),
    );
    return { data: { discarded }, text: `${pluralize(discarded, 'parked message')} discarded.` };
  });
}

/** @throws UsageError without a filter or --all; Failure if nothing matches. */
async function selectForChange(
  { session, options, args }: Invocation<InboxChange>,
  action?: 'discard',
): Promise<{
  readonly filter: ParkedMessageFilter;
  readonly messages: readonly ParkedKey[];
}> {
  const given = filterOf(PARKED_FILTER, options, args);
  requireSelection(given, options.all);
  const { failed } = await session.inbox();
  const messages = await failed.keys(given, action);
  if (messages.length === 0) throw new Failure('no parked message matches. Nothing was changed.');
  // Select by id, so that messages parked during the prompt are not changed.
  return { filter: { ids: messages.map(({ id }) => id) }, messages };
}

/** `--reason` is optional here, because existing scripts do not pass it. */
function changeOf(options: InboxChange): ManualChange {
  return manualChangeOf({ ...options, reason: options.reason ?? 'no reason given' });
}

async function startApplication(app: () => Promise<INestApplicationContext>): Promise<INestApplicationContext> {
  try {
    return await app();
  } catch (error) {
    if (error instanceof CliError) throw error;
    throw new Failure(`the application did not start: ${describeError(error)}.`, error);
  }
}

function parkedTable(messages: readonly ParkedMessage[]): string {
  return table(messages, [
    ['id', ({ id }) => id],
    ['consumer', ({ consumer }) => consumer],
    ['type', ({ eventType }) => eventType],
    ['message', ({ messageId }) => messageId],
    ['attempts', ({ attempts }) => attempts],
    ['parked', ({ parkedAt }) => formatTime(parkedAt)],
    ['from', ({ source }) => source],
    ['error', ({ error }) => error],
  ]);
}
