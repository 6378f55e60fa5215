import { DEAD_LETTER_FILTER } from '../../core/manual-changes/filters.js';
import { printable } from '../../core/support/log-text.js';
import type {
  DeadLetter,
  DeadLetterDetails,
  DeadLetterFilter,
} from '../../operations/dead-letters/dead-letter.service.js';
import { warnOfCustomerMessages } from '../../operations/dead-letters/external-dead-letters.js';
import { parseId } from '../../operations/input/typed-text.js';
import type { OvertakenEvent } from '../../operations/overtaken-events.js';
import { type OutOfOrder, type Repeats, wholeNumber, withOutOfOrder, withRate, withRepeats } from '../arguments.js';
import { addCommand, type CommandContext, type CommandResult, type Invocation } from '../command.js';
import { manualChangeOf, type RecordedChangeOptions, runConfirmed } from '../confirm.js';
import { explainHolds } from '../holds.js';
import { type PageOptions, readPage, withPages } from '../pages.js';
import { filterOf, requireKnownDestination, requireSelection, withFilter, withSelection } from '../selection.js';
import type { OutboxServices } from '../session.js';
import { leftOutData, leftOutText } from '../shortfall.js';
import { Failure, formatTime, keyValueList, pluralize, table, unlessEmpty } from '../terminal.js';

interface FilterOptions extends Omit<DeadLetterFilter, 'ids'> {
  readonly all?: boolean;
}

export function addDeadLetters(cli: CommandContext): void {
  const group = cli.program.command('dead-letters').description('manage events that could not be delivered');
  withPages(withFilter(addCommand(cli, group, 'list', 'list them, oldest first', list), DEAD_LETTER_FILTER));
  addCommand(cli, group, 'show <id>', 'show one with its attempts', show).option(
    '--payload',
    'include the headers and payload, which may be confidential',
  );
  const redriveCommand = addCommand(cli, group, 'redrive [ids...]', 'queue them for delivery again', redrive);
  withRepeats(withRate(withSelection(redriveCommand, DEAD_LETTER_FILTER)));
  withOutOfOrder(redriveCommand).option(
    '--limit <count>',
    'maximum number, oldest first',
    wholeNumber(1, 2_147_483_647),
  );
  withSelection(addCommand(cli, group, 'discard [ids...]', 'discard them permanently', discard), DEAD_LETTER_FILTER);
}

async function list({ session, options }: Invocation<FilterOptions & PageOptions>): Promise<CommandResult> {
  const services = await session.outbox();
  const filter = filterOf(DEAD_LETTER_FILTER, options);
  await requireKnownDestination(filter.destination, session);
  const { items, next, advice } = await readPage(
    options,
    ({ id }: DeadLetter) => id,
    (page) => services.deadLetters.list(filter, page),
  );
  const total =
    next === undefined && options.after === undefined ? items.length : await services.deadLetters.count(filter);
  return { data: { total, deadLetters: items, next }, text: `${deadLetterTable(items, total)}${advice}` };
}

async function show({ session, options, args }: Invocation<{ readonly payload?: boolean }>): Promise<CommandResult> {
  const { deadLetters } = await session.outbox();
  const id = parseId(args[0] ?? '', 'row');
  const found = await deadLetters.show(id);
  if (found === undefined) throw new Failure(`there is no dead letter ${id}. It may have been redriven or discarded.`);
  const { headers, payload, ...rest } = found;
  const data = options.payload ? { ...rest, headers, payload } : rest;
  return { data, text: deadLetterDetails(data) };
}

type Change = FilterOptions & RecordedChangeOptions & { readonly limit?: number; readonly perSecond?: number };

async function redrive(call: Invocation<Change & OutOfOrder & Repeats>): Promise<CommandResult> {
  const { options, terminal } = call;
  const change = manualChangeOf(options);
  const { filter, deadLetters } = await selectForChange(call);
  const { limit, perSecond, allowOutOfOrder, allowRepeats, dedupeWindow: dedupeWindowMs } = options;
  const repeats = await deadLetters.describeRepeats(filter, { allowRepeats, dedupeWindowMs });
  if (repeats !== undefined) {
    throw new Failure(
      `nothing was redriven. ${printable(repeats)} Check whether their receiver has them. If it has, discard them. Otherwise, pass --allow-repeats.`,
    );
  }
  const plan = await deadLetters.planRedrive(filter, { allowOutOfOrder });
  let { overtaken } = plan;
  const confirmedIds = plan.ids.slice(0, limit);
  const chosen = confirmedIds.length;
  if (chosen === 0) throw new Failure(`nothing was redriven.${leftOutText(overtaken)}`);
  const rate = perSecond === undefined ? '' : ` at ${perSecond} per second`;
  const summary = `Redrive ${pluralize(chosen, 'dead letter')}${rate}.${leftOutText(overtaken)}`;
  return runConfirmed(
    { summary, data: { selected: chosen, ...leftOutData(overtaken) } },
    options,
    terminal,
    async () => {
      const onLeftOut = (events: readonly OvertakenEvent[]): void => {
        overtaken = events;
      };
      const redriven = await deadLetters.redrive(filter, change, {
        perSecond,
        allowOutOfOrder,
        allowRepeats,
        dedupeWindowMs,
        confirmedIds,
        onLeftOut,
      });
      await explainHolds(call, filter);
      return {
        data: { redriven, ...leftOutData(overtaken) },
        text: `${pluralize(redriven, 'dead letter')} redriven.${leftOutText(overtaken)}`,
        hasProblem: overtaken.length > 0,
      };
    },
  );
}

async function discard(call: Invocation<Change>): Promise<CommandResult> {
  const { options, terminal } = call;
  const change = manualChangeOf(options);
  const { filter, confirmedIds, deadLetters } = await selectForChange(call);
  const count = confirmedIds.length;
  const warning = await warnOfCustomerMessages(await call.session.outbox(), filter);
  const summary = [`Discard ${pluralize(count, 'dead letter')}: they will never be delivered.`, warning ?? []]
    .flat()
    .join(' ');
  return runConfirmed({ summary, data: { selected: count } }, options, terminal, async () => {
    const discarded = await deadLetters.discard(filter, change, { confirmedIds });
    return { data: { discarded }, text: `${pluralize(discarded, 'dead letter')} discarded.` };
  });
}

/** @throws UsageError without a filter or --all; Failure if nothing matches. */
async function selectForChange({ session, options, args }: Invocation<Change>): Promise<{
  readonly filter: DeadLetterFilter;
  readonly confirmedIds: readonly string[];
  readonly deadLetters: OutboxServices['deadLetters'];
}> {
  const given = filterOf(DEAD_LETTER_FILTER, options, args);
  requireSelection(given, options.all);
  const services = await session.outbox();
  await requireKnownDestination(given.destination, session);
  // The service rejects an empty filter.
  const filter = options.all ? { createdBefore: await services.database.clock() } : given;
  const confirmedIds = await services.deadLetters.ids(filter);
  if (confirmedIds.length === 0) throw new Failure('no dead letter matches. Nothing was changed.');
  return { filter, confirmedIds, deadLetters: services.deadLetters };
}

function deadLetterTable(letters: readonly DeadLetter[], total: number): string {
  if (letters.length === 0) return 'No dead letters.';
  const shown = table(letters, [
    ['id', ({ id }) => id],
    ['destination', ({ destination }) => destination],
    ...unlessEmpty(letters, ['endpoint', ({ endpoint }) => endpoint]),
    ['type', ({ type }) => type],
    ['aggregate', (letter) => aggregateOf(letter)],
    ['attempts', ({ attempts }) => attempts],
    ['queued', ({ createdAt }) => formatTime(createdAt)],
    ['blocks', ({ blocksKey }) => (blocksKey ? 'yes' : '-')],
    ['error', ({ error }) => error],
  ]);
  const count =
    letters.length < total
      ? `${letters.length} of ${pluralize(total, 'dead letter')}`
      : pluralize(total, 'dead letter');
  return `${shown}\n\n${count}`;
}

type Details = Omit<DeadLetterDetails, 'headers' | 'payload'> & Partial<Pick<DeadLetterDetails, 'headers' | 'payload'>>;

function deadLetterDetails(letter: Details): string {
  const { headers, payload, history } = letter;
  const shown = keyValueList([
    ['id', letter.id],
    ['destination', letter.destination],
    ['endpoint', letter.endpoint],
    ['event', letter.eventId],
    ['type', letter.type],
    ['aggregate', aggregateOf(letter)],
    ['sequence', letter.sequence === undefined ? undefined : String(letter.sequence)],
    ['emitted', formatTime(letter.emittedAt)],
    ['attempts', letter.attempts],
    ['blocks', letter.blocksKey ? `its aggregate; ${pluralize(letter.followers, 'event')} behind it` : 'nothing'],
    ['error', letter.error],
    ['headers', headers && JSON.stringify(headers)],
    ['payload', payload],
  ]);
  const lines = history.map(({ at, attempt, error, redrivenBy }) =>
    printable(
      redrivenBy === undefined
        ? `${formatTime(at)}  attempt ${attempt}: ${error}`
        : `${formatTime(at)}  redriven by ${redrivenBy}`,
    ),
  );
  return lines.length === 0 ? shown : `${shown}\n\nhistory\n${lines.map((line) => `  ${line}`).join('\n')}`;
}

function aggregateOf({
  aggregateType,
  aggregateId,
}: Pick<DeadLetter, 'aggregateType' | 'aggregateId'>): string | undefined {
  return aggregateId === undefined ? undefined : `${aggregateType} ${aggregateId}`;
}
