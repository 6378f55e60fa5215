import type { BlockedKey, BlockedKeyFilter } from '../../operations/dead-letters/blocked-key-store.js';
import type { Answer } from '../answer.js';
import { approved, changeBy, type RecordedChangeOptions } from '../approve.js';
import { Failure } from '../cli-error.js';
import {
  addCommand,
  type Call,
  type Shelf,
  withAggregate,
  withAll,
  withLimit,
  withRecordedChange,
} from '../command.js';
import { counted } from '../print/counted.js';
import { table } from '../print/table.js';
import { when } from '../print/when.js';
import { givenOf, requireKnownDestination, requireSelection } from '../selection.js';

/** As many as the service shows at once. */
const MOST = 10_000;

export function addKeys(shelf: Shelf): void {
  const group = shelf.program.command('keys').description('manage aggregates that are blocked by a failed event');
  withLimit(withAggregate(addCommand(shelf, group, 'blocked', 'list them, oldest first', blocked)));
  withAll(
    withRecordedChange(
      withAggregate(
        addCommand(shelf, group, 'release', 'skip blocking dead letters and deliver later events', release),
      ),
    ),
  );
}

async function blocked({ session, options }: Call<BlockedKeyFilter & { readonly limit: number }>): Promise<Answer> {
  const services = await session.outbox();
  await requireKnownDestination(options.destination, session, services);
  const keys = await services.blockedKeys.list(filterOf(options), { limit: options.limit });
  return { data: { blockedKeys: keys }, text: keys.length === 0 ? 'No blocked aggregates.' : inWords(keys) };
}

async function release({
  session,
  options,
  terminal,
}: Call<BlockedKeyFilter & RecordedChangeOptions & { readonly all?: boolean }>): Promise<Answer> {
  const change = changeBy(options);
  const filter = filterOf(options);
  requireSelection(filter, options.all);
  const services = await session.outbox();
  await requireKnownDestination(filter.destination, session, services);
  const keys = await services.blockedKeys.list(filter, { limit: MOST });
  const dead = keys.filter(({ heldBy }) => heldBy.state === 'dead');
  if (dead.length === 0) throw new Failure('no aggregate blocked by a dead letter matches. Nothing was changed.');
  const followers = dead.reduce((sum, key) => sum + key.followers, 0);
  const atLeast = keys.length === MOST ? 'at least ' : '';
  const says = `Release ${atLeast}${counted(dead.length, 'aggregate')}: ${counted(followers, 'event')} will be delivered ahead of earlier dead letters.`;
  const filters = options.all
    ? [...new Set(dead.map(({ destination }) => destination))].map((destination) => ({ destination }))
    : [filter];
  const confirmedIds = keys.length === MOST ? undefined : dead.map(({ heldBy }) => heldBy.id);
  return approved({ says, data: { selected: dead.length, followers } }, options, terminal, async () => {
    let released = 0;
    for (const each of filters) released += await services.blockedKeys.release(each, change, { confirmedIds });
    return { data: { released }, text: `${counted(released, 'aggregate')} released.` };
  });
}

function filterOf({ destination, aggregateType, aggregateId }: BlockedKeyFilter): BlockedKeyFilter {
  return givenOf({ destination, aggregateType, aggregateId }) as BlockedKeyFilter; // nothing in it is undefined
}

function inWords(keys: readonly BlockedKey[]): string {
  return table(keys, [
    ['destination', ({ destination }) => destination],
    ['aggregate', ({ aggregateType, aggregateId }) => `${aggregateType ?? '?'} ${aggregateId ?? '?'}`],
    ['waiting', ({ followers }) => followers],
    ['blocked by', ({ heldBy }) => `${heldBy.id} ${heldBy.type ?? ''}`],
    ['state', ({ heldBy }) => (heldBy.state === 'dead' ? 'dead' : `next attempt ${when(heldBy.availableAt)}`)],
    ['error', ({ heldBy }) => heldBy.error],
  ]);
}
