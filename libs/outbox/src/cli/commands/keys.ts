import { BLOCKED_KEY_FILTER } from '../../core/manual-changes/filters.js';
import type { BlockedKey, BlockedKeyFilter } from '../../operations/dead-letters/blocked-key.service.js';
import type { Holders } from '../../operations/parked-messages/listed-messages.js';
import { type Limit, withLimit } from '../arguments.js';
import { blockedByParkedText, findBlockedByParked } from '../blocked-by-parked.js';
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
  const description = 'let later events pass a dead letter, or a deferred event of one aggregate';
  withSelection(addCommand(cli, group, 'release', description, release), BLOCKED_KEY_FILTER);
}

async function blocked({ session, options }: Invocation<BlockedKeyFilter & Limit>): Promise<CommandResult> {
  const services = await session.outbox();
  await requireKnownDestination(options.destination, session);
  const keys = await services.blockedKeys.list(filterOf(BLOCKED_KEY_FILTER, options), { limit: options.limit });
  const ofInbox = options.destination === undefined ? await findBlockedByParked(session, options.limit) : undefined;
  const blockedByParked = ofInbox && matching(ofInbox, options);
  const texts = [
    keys.length > 0 && blockedKeyTable(keys),
    blockedByParked && blockedByParkedText(blockedByParked, options),
  ];
  return {
    data: { blockedKeys: keys, blockedByParked },
    text: texts.filter(Boolean).join('\n\n') || 'No blocked aggregates.',
  };
}

/** Drops the holders that are known to be of another aggregate. Undefined if none is left. */
function matching({ holders, total }: Holders, filter: BlockedKeyFilter): Holders | undefined {
  const kept = holders.filter((holder) =>
    (['aggregateType', 'aggregateId'] as const).every(
      (key) => filter[key] === undefined || holder[key] === undefined || holder[key] === filter[key],
    ),
  );
  const left = total - (holders.length - kept.length);
  return left === 0 ? undefined : { holders: kept, total: left };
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
  const held = await services.blockedKeys.listReleasable(filter);
  if (held.length === 0) {
    const retrying = await services.blockedKeys.findRetrying(filter);
    const advice = retrying === undefined ? '' : `\n${adviseOnRetrying(retrying, change.reason, options)}`;
    throw new Failure(`no aggregate blocked by a dead letter matches. Nothing was changed.${advice}`);
  }
  const followers = held.reduce((sum, key) => sum + key.followers, 0);
  const summary = `Release ${pluralize(held.length, 'aggregate')}: ${pluralize(followers, 'event')} will be delivered ahead of earlier ${held.some(({ heldBy }) => heldBy.isDeferred) ? 'events' : 'dead letters'}.`;
  const filters = options.all
    ? [...new Set(held.map(({ destination }) => destination))].map((destination) => ({ destination }))
    : [filter];
  const confirmedIds = held.map(({ heldBy }) => heldBy.id);
  return runConfirmed({ summary, data: { selected: held.length, followers } }, options, terminal, async () => {
    let released = 0;
    for (const each of filters) released += await services.blockedKeys.release(each, change, { confirmedIds });
    await explainHolds({ session, options, terminal }, filter);
    return { data: { released }, text: `${pluralize(released, 'aggregate')} released.` };
  });
}

function adviseOnRetrying(
  { destination, aggregateType, aggregateId, heldBy }: BlockedKey,
  reason: string,
  connection: ConnectionOptions,
): string {
  const flags = { destination, 'aggregate-type': aggregateType, 'aggregate-id': aggregateId, reason };
  const passing = `It is deferred. To keep it, and let later events pass it:\n  ${commandLine(['keys', 'release'], flags, connection)}`;
  const advice = [
    `An aggregate waits for event ${heldBy.eventId}, which is still retried. Retry it now, or discard it so that later events continue:`,
    ...['retry', 'discard'].map((verb) =>
      commandLine(['events', verb, heldBy.eventId], { destination, reason }, connection),
    ),
  ].join('\n  ');
  return heldBy.isDeferred ? `${advice}\n${passing}` : advice;
}

function blockedKeyTable(keys: readonly BlockedKey[]): string {
  return table(keys, [
    ['destination', ({ destination }) => destination],
    ['aggregate', ({ aggregateType, aggregateId }) => `${aggregateType ?? '?'} ${aggregateId ?? '?'}`],
    ['waiting', ({ followers }) => followers],
    // The id that the commands for this state take.
    ['blocked by', ({ heldBy }) => `${heldBy.state === 'dead' ? heldBy.id : heldBy.eventId} ${heldBy.type ?? ''}`],
    [
      'state',
      ({ heldBy }) =>
        heldBy.state === 'dead'
          ? 'dead'
          : `${heldBy.isDeferred ? 'deferred until' : 'next attempt'} ${formatTime(heldBy.availableAt)}`,
    ],
    ['error', ({ heldBy }) => heldBy.error],
  ]);
}
