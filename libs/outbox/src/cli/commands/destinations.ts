import type { FailingEndpoint } from '../../operations/destinations/destination.service.js';
import { withLimit, withRecordedChange } from '../arguments.js';
import { addCommand, type CommandContext, type CommandResult, type Invocation } from '../command.js';
import { manualChangeOf, type RecordedChangeOptions, runConfirmed } from '../confirm.js';
import { explainHolds } from '../holds.js';
import { requireKnownDestination, withFilter } from '../selection.js';
import { formatTime, table } from '../terminal.js';

export function addPauseAndResume(cli: CommandContext): void {
  withRecordedChange(
    addCommand(cli, cli.program, 'pause <destination>', 'pause delivery to a destination', pause),
  ).option('--new', 'accept a name that is not deployed yet');
  withRecordedChange(addCommand(cli, cli.program, 'resume <destination>', 'resume delivery to a destination', resume));
}

type PauseOptions = RecordedChangeOptions & { readonly new?: boolean };

async function pause({ session, options, args, terminal }: Invocation<PauseOptions>): Promise<CommandResult> {
  const change = manualChangeOf(options);
  const [destination = ''] = args;
  const services = await session.outbox();
  if (!options.new) await requireKnownDestination(destination, session);
  const summary = `Pause ${destination}: its events are stored and wait until it is resumed.`;
  return runConfirmed({ summary, data: { destination } }, options, terminal, async () => {
    const isChanged = await services.destinations.pause(destination, change, { isNew: options.new });
    return { data: { destination, isChanged }, text: `${destination} ${isChanged ? 'is' : 'was already'} paused.` };
  });
}

async function resume({ session, options, args, terminal }: Invocation<RecordedChangeOptions>): Promise<CommandResult> {
  const change = manualChangeOf(options);
  const [destination = ''] = args;
  const services = await session.outbox();
  await requireKnownDestination(destination, session);
  return runConfirmed({ summary: `Resume ${destination}.`, data: { destination } }, options, terminal, async () => {
    const isChanged = await services.destinations.resume(destination, change);
    await explainHolds({ session, options, terminal }, { destination });
    return { data: { destination, isChanged }, text: `${destination} ${isChanged ? 'is resumed' : 'was not paused'}.` };
  });
}

interface EndpointOptions {
  readonly destination?: string;
  readonly limit: number;
}

export function addEndpoints(cli: CommandContext): void {
  const command = addCommand(cli, cli.program, 'endpoints', 'list failing endpoints and hosts', list);
  withFilter(withLimit(command), ['destination']);
}

async function list({ session, options: { destination, limit } }: Invocation<EndpointOptions>): Promise<CommandResult> {
  const services = await session.outbox();
  await requireKnownDestination(destination, session);
  const found = await services.destinations.failingEndpoints({ destination, limit: limit + 1 });
  const endpoints = found.slice(0, limit);
  const hasMore = found.length > limit;
  const more = hasMore ? '\n\nThere are more. Raise --limit to list them.' : '';
  return { data: { endpoints, hasMore }, text: `${endpointTable(endpoints)}${more}` };
}

function endpointTable(endpoints: readonly FailingEndpoint[]): string {
  if (endpoints.length === 0) return 'No failing endpoints or hosts.';
  return table(endpoints, [
    ['destination', ({ destination }) => destination],
    ['kind', ({ kind }) => kind],
    ['name', ({ name }) => name],
    ['since', ({ failingSince }) => formatTime(failingSince)],
    ['failures', ({ failedCount }) => failedCount],
    ['breaker', ({ isBreakerOpen }) => (isBreakerOpen ? 'open' : 'closed')],
    ['next probe', ({ isBreakerOpen, resumeAt }) => (isBreakerOpen ? (formatTime(resumeAt) ?? 'due') : '-')],
    ['pending', ({ hasPending }) => (hasPending ? 'yes' : '-')],
    ['error', ({ error }) => error],
  ]);
}
