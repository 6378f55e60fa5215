import type { INestApplicationContext } from '@nestjs/common';
import type { Command } from 'commander';
import type { ParkedMessage, ParkedMessageFilter } from '../../brokers/shared/parking/failed-message-store.js';
import { outboxToken } from '../../core/config/tokens.js';
import type { ManualChange } from '../../core/manual-changes/manual-change.js';
import { describeError } from '../../core/support/errors/describe-error.js';
import { parseIds } from '../../operations/input/parse-ids.js';
import { ParkedMessageService } from '../../operations/parked-messages/parked-message.service.js';
import type { Answer } from '../answer.js';
import { approved, changeBy, type RecordedChangeOptions } from '../approve.js';
import { CliError, Failure, UsageError } from '../cli-error.js';
import { addCommand, type Call, type Shelf, withAll, withLimit, withRecordedChange } from '../command.js';
import { warnAboutAge } from '../dedupe-window.js';
import { counted } from '../print/counted.js';
import { table } from '../print/table.js';
import { when } from '../print/when.js';
import { givenOf, requireSelection } from '../selection.js';
import { withCause } from './failures.js';

const MOST = 10_000;

interface FilterOptions {
  readonly consumer?: string;
  readonly cause?: string;
}

type InboxChange = FilterOptions & RecordedChangeOptions & { readonly all?: boolean };

export function addInbox(shelf: Shelf): void {
  const group = shelf.program.command('inbox').description('manage messages that a consumer could not process');
  withLimit(withConsumer(addCommand(shelf, group, 'parked', 'list them, oldest first', parked)));
  withAll(
    withRecordedChange(
      withConsumer(addCommand(shelf, group, 'redrive [ids...]', 'start the application and process them', redrive)),
    ),
  );
  withAll(
    withRecordedChange(withConsumer(addCommand(shelf, group, 'discard [ids...]', 'discard them permanently', discard))),
  );
}

function withConsumer(command: Command): Command {
  return withCause(command).option('--consumer <name>', 'filter by consumer');
}

async function parked({ session, options }: Call<FilterOptions & { readonly limit: number }>): Promise<Answer> {
  const { failed } = await session.inbox();
  const messages = await failed.list(filterOf(options, []), options.limit);
  return {
    // The message itself may be confidential, and is in the table.
    data: { parked: messages.map(({ body, headers, ...rest }) => ({ ...rest, bytes: body.length })) },
    text: messages.length === 0 ? 'No parked messages.' : inWords(messages),
  };
}

async function redrive(call: Call<InboxChange>): Promise<Answer> {
  const { session, options, terminal } = call;
  const { app } = session.config ?? {};
  if (app === undefined) {
    throw new UsageError(
      'redriving calls the application\'s handlers. Set "app" in the configuration to a function that starts the application. Nothing was changed.',
    );
  }
  await session.requireConfiguredDatabase();
  const { filter, messages } = await selected(call);
  warnAboutAge(
    call,
    messages.map(({ parkedAt }) => parkedAt),
  );
  const says = `Process ${counted(messages.length, 'parked message')} now.`;
  return approved({ says, data: { selected: messages.length } }, options, terminal, async () => {
    const application = await started(app);
    try {
      const token = outboxToken(ParkedMessageService, undefined);
      const service = application.get<ParkedMessageService>(token, { strict: false });
      const result = await service.redrive({ ...filter, limit: MOST }, changeOf(options));
      const { processed, failed } = result;
      return {
        data: result,
        text: `${processed.length} processed${failed.length === 0 ? '' : `, ${failed.length} failed again`}.`,
        isWrong: failed.length > 0,
      };
    } finally {
      await application.close();
    }
  });
}

async function discard(call: Call<InboxChange>): Promise<Answer> {
  const { session, options, terminal } = call;
  const { filter, messages } = await selected(call);
  const { failed, audit } = await session.inboxDatabase();
  const says = `Discard ${counted(messages.length, 'parked message')}: they will never be processed.`;
  return approved({ says, data: { selected: messages.length } }, options, terminal, async () => {
    const discarded = await audit.record(
      { ...changeOf(options), action: 'discard', messages },
      () => failed.remove(filter),
      (text) => terminal.say(text),
    );
    return { data: { discarded }, text: `${counted(discarded, 'parked message')} discarded.` };
  });
}

/** @throws UsageError when that would be everything; Failure when it is nothing. */
async function selected({ session, options, args }: Call<InboxChange>): Promise<{
  readonly filter: ParkedMessageFilter;
  readonly messages: readonly ParkedMessage[];
}> {
  const given = filterOf(options, args);
  requireSelection(given, options.all);
  const { failed } = await session.inbox();
  const messages = await failed.list(given, MOST);
  if (messages.length === 0) throw new Failure('no parked message matches. Nothing was changed.');
  // Those that were counted, and none that is parked while somebody thinks about the answer.
  return { filter: { ids: messages.map(({ id }) => id) }, messages };
}

/** `--reason` is optional here, because existing scripts do not pass it. */
function changeOf(options: InboxChange): ManualChange {
  return changeBy({ ...options, reason: options.reason ?? 'no reason given' });
}

async function started(app: () => Promise<INestApplicationContext>): Promise<INestApplicationContext> {
  try {
    return await app();
  } catch (error) {
    if (error instanceof CliError) throw error;
    throw new Failure(`the application did not start: ${describeError(error)}.`, error);
  }
}

function filterOf({ consumer, cause }: FilterOptions, ids: readonly string[]): ParkedMessageFilter {
  return givenOf({ consumer, cause, ids: ids.length === 0 ? undefined : parseIds(ids, 'row') });
}

function inWords(messages: readonly ParkedMessage[]): string {
  return table(messages, [
    ['id', ({ id }) => id],
    ['consumer', ({ consumer }) => consumer],
    ['type', ({ eventType }) => eventType],
    ['message', ({ messageId }) => messageId],
    ['attempts', ({ attempts }) => attempts],
    ['parked', ({ parkedAt }) => when(parkedAt)],
    ['from', ({ source }) => source],
    ['error', ({ error }) => error],
  ]);
}
