import { BLOCKED_KEY_FILTER } from '../../core/manual-changes/filters.js';
import type { BlockedKey, BlockedKeyFilter } from '../../operations/dead-letters/blocked-key.service.js';
import { type Limit, withLimit } from '../arguments.js';
import { addCommand, type CommandContext, type CommandResult, type Invocation } from '../command.js';
import { manualChangeOf, type RecordedChangeOptions, runConfirmed } from '../confirm.js';
import { filterOf, requireKnownDestination, requireSelection, withFilter, withSelection } from '../selection.js';
import { Failure, formatTime, pluralize, table } from '../terminal.js';

/** The largest limit that `BlockedKeyService.list()` accepts. */
const MAX_SELECTED = 10_000;

export function addKeys(cli: CommandContext): void {
  const group = cli.program.command('keys').description('manage aggregates that are blocked by a failed event');
  withLimit(withFilter(addCommand(cli, group, 'blocked', 'list them, oldest first', blocked), BLOCKED_KEY_FILTER));
  const description = 'skip blocking dead letters and deliver later events';
  withSelection(addCommand(cli, group, 'release', description, release), BLOCKED_KEY_FILTER);
}

async function blocked({ session, options }: Invocation<BlockedKeyFilter & Limit>): Promise<CommandResult> {
  const services = await session.outbox();
  await requireKnownDestination(options.destination, session);
  const keys = await services.blockedKeys.list(filterOf(BLOCKED_KEY_FILTER, options), { limit: options.limit });
  return { data: { blockedKeys: keys }, text: keys.length === 0 ? 'No blocked aggregates.' : blockedKeyTable(keys) };
}

async function release({
  session,
  options,
  terminal,
}: Invocation<BlockedKeyFilter & RecordedChangeOptions & { readonly all?: boolean }>): Promise<CommandResult> {
  const change = manualChangeOf(options);
  const filter = filterOf(BLOCKED_KEY_FILTER, options);
  requireSelection(filter, options.all);
  const services = await session.outbox();
  await requireKnownDestination(filter.destination, session);
  const keys = await services.blockedKeys.list(filter, { limit: MAX_SELECTED });
  const dead = keys.filter(({ heldBy }) => heldBy.state === 'dead');
  if (dead.length === 0) throw new Failure('no aggregate blocked by a dead letter matches. Nothing was changed.');
  const followers = dead.reduce((sum, key) => sum + key.followers, 0);
  const atLeast = keys.length === MAX_SELECTED ? 'at least ' : '';
  const summary = `Release ${atLeast}${pluralize(dead.length, 'aggregate')}: ${pluralize(followers, 'event')} will be delivered ahead of earlier dead letters.`;
  const filters = options.all
    ? [...new Set(dead.map(({ destination }) => destination))].map((destination) => ({ destination }))
    : [filter];
  const confirmedIds = keys.length === MAX_SELECTED ? undefined : dead.map(({ heldBy }) => heldBy.id);
  return runConfirmed({ summary, data: { selected: dead.length, followers } }, options, terminal, async () => {
    let released = 0;
    for (const each of filters) released += await services.blockedKeys.release(each, change, { confirmedIds });
    return { data: { released }, text: `${pluralize(released, 'aggregate')} released.` };
  });
}

function blockedKeyTable(keys: readonly BlockedKey[]): string {
  return table(keys, [
    ['destination', ({ destination }) => destination],
    ['aggregate', ({ aggregateType, aggregateId }) => `${aggregateType ?? '?'} ${aggregateId ?? '?'}`],
    ['waiting', ({ followers }) => followers],
    ['blocked by', ({ heldBy }) => `${heldBy.id} ${heldBy.type ?? ''}`],
    ['state', ({ heldBy }) => (heldBy.state === 'dead' ? 'dead' : `next attempt ${formatTime(heldBy.availableAt)}`)],
    ['error', ({ heldBy }) => heldBy.error],
  ]);
}
