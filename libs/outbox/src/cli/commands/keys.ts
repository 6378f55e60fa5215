import { BLOCKED_KEY_FILTER } from '../../core/manual-changes/filters.js';
import type { BlockedKey, BlockedKeyFilter } from '../../operations/dead-letters/blocked-key.service.js';
import { holdersOf } from '../../operations/parked-messages/listed-messages.js';
import { blockedByParkedText, findBlockedByParked } from '../blocked-by-parked.js';
import { addCommand, type CommandContext, type CommandResult, type Invocation } from '../command.js';
import { commandLine } from '../command-line.js';
import { manualChangeOf, type RecordedChangeOptions, runConfirmed } from '../confirm.js';
import { explainHolds } from '../holds.js';
import { type PageOptions, readPage, withPages } from '../pages.js';
import { filterOf, requireKnownDestination, requireSelection, withFilter, withSelection } from '../selection.js';
import type { ConnectionOptions } from '../session.js';
import { Failure, formatTime, pluralize, table } from '../terminal.js';

export function addKeys(cli: CommandContext): void {
  const group = cli.program.command('keys').description('manage aggregates that are blocked by a failed event');
  withPages(withFilter(addCommand(cli, group, 'blocked', 'list them, oldest first', blocked), BLOCKED_KEY_FILTER));
  const description = 'let later events pass a dead letter, or a deferred event of one aggregate';
  withSelection(addCommand(cli, group, 'release', description, release), BLOCKED_KEY_FILTER);
}

async function blocked({ session, options }: Invocation<BlockedKeyFilter & PageOptions>): Promise<CommandResult> {
  const services = await session.outbox();
  await requireKnownDestination(options.destination, session);
  const filter = filterOf(BLOCKED_KEY_FILTER, options);
  const {
    items: keys,
    next,
    advice,
  } = await readPage(
    options,
    ({ heldBy }: BlockedKey) => heldBy.id,
    (page) => services.blockedKeys.list(filter, page),
  );
  const showsInbox = options.destination === undefined && options.after === undefined;
  const ofInbox = showsInbox ? await findBlockedByParked(session, options.limit) : undefined;
  const blockedByParked = ofInbox && holdersOf(options, ofInbox);
  const texts = [
    keys.length > 0 && `${blockedKeyTable(keys)}${advice}`,
    blockedByParked && blockedByParkedText(blockedByParked, options),
  ];
  return {
    data: { blockedKeys: keys, next, blockedByParked },
    text: texts.filter(Boolean).join('\n\n') || 'No blocked aggregates.',
  };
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
    const advice = retrying === undefined ? '' : `\n${adviseOnRetrying(retrying, options.reason ?? 'fixed', options)}`;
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
  const onEvent = (verb: string): string =>
    commandLine(['events', verb, heldBy.eventId], { destination, reason }, connection);
  const passing = `It is deferred. To keep it, and let later events pass it:\n  ${commandLine(['keys', 'release'], flags, connection)}`;
  return [
    `An aggregate waits for event ${heldBy.eventId}, which is still retried. Fix the cause, and retry it now:\n  ${onEvent('retry')}`,
    ...(heldBy.isDeferred ? [passing] : []),
    `If it is no longer needed, discard it so that later events continue:\n  ${onEvent('discard')}`,
  ].join('\n');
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
