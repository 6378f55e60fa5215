import { BLOCKED_KEY_FILTER } from '../../core/manual-changes/filters.js';
import type { BlockedKey, BlockedKeyFilter } from '../../operations/dead-letters/blocked-key.service.js';
import { type Limit, withLimit } from '../arguments.js';
import { addCommand, type CommandContext, type CommandResult, type Invocation } from '../command.js';
import { commandLine } from '../command-line.js';
import { manualChangeOf, type RecordedChangeOptions, runConfirmed } from '../confirm.js';
import { explainHolds } from '../holds.js';
import { filterOf, requireKnownDestination, requireSelection, withFilter, withSelection } from '../selection.js';
import type { ConnectionOptions } from '../session.js';
import { Failure, formatTime, pluralize, table } from '../terminal.js';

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
  const dead = await services.blockedKeys.listReleasable(filter);
  if (dead.length === 0) {
    const retrying = await services.blockedKeys.findRetrying(filter);
    const advice = retrying === undefined ? '' : `\n${adviseOnRetrying(retrying, change.reason, options)}`;
    throw new Failure(`no aggregate blocked by a dead letter matches. Nothing was changed.${advice}`);
  }
  const followers = dead.reduce((sum, key) => sum + key.followers, 0);
  const summary = `Release ${pluralize(dead.length, 'aggregate')}: ${pluralize(followers, 'event')} will be delivered ahead of earlier dead letters.`;
  const filters = options.all
    ? [...new Set(dead.map(({ destination }) => destination))].map((destination) => ({ destination }))
    : [filter];
  const confirmedIds = dead.map(({ heldBy }) => heldBy.id);
  return runConfirmed({ summary, data: { selected: dead.length, followers } }, options, terminal, async () => {
    let released = 0;
    for (const each of filters) released += await services.blockedKeys.release(each, change, { confirmedIds });
    await explainHolds({ session, options, terminal }, filter);
    return { data: { released }, text: `${pluralize(released, 'aggregate')} released.` };
  });
}

function adviseOnRetrying({ destination, heldBy }: BlockedKey, reason: string, connection: ConnectionOptions): string {
  return [
    `An aggregate waits for event ${heldBy.eventId}, which is still retried. Retry it now, or discard it so that later events continue:`,
    ...['retry', 'discard'].map((verb) =>
      commandLine(['events', verb, heldBy.eventId], { destination, reason }, connection),
    ),
  ].join('\n  ');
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
