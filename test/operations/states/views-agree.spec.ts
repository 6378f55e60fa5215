import { randomUUID } from 'node:crypto';
import {
  BacklogService,
  type BlockedKey,
  BlockedKeyService,
  DeadLetterService,
  DestinationService,
  EventLogService,
  type FailureGroup,
  OutboxHealthService,
  ReplayService,
} from 'nestjs-transactional-outbox';
import { expect, it } from 'vitest';
import type { DeadLettered, Rescheduled } from '../../../libs/outbox/src/core/dispatch/store/delivery-store.js';
import { DashboardFigures, withBlockedKeys } from '../../../libs/outbox/src/dashboard/dashboard-figures.js';
import { outboxOf } from '../../../libs/outbox/src/testing/test-outbox.js';
import { outboxHere } from '../../cli/outbox-cli.js';
import { changed, startOrderApp } from '../../core/dispatch/default-order/order-app.js';
import { byHand } from '../../support/by-hand.js';
import { noted } from '../../support/outbox-app.js';
import { finalization, tryClaim } from '../../support/outbox-queue.js';
import { SeededRandom } from '../../support/seeded-random.js';

const ROUNDS = 3;
const destination = 'memory';
const ALL = { destination };
const LIMITS = { laggingAfterMs: 300_000, stalledAfterMs: 60_000 };
const sum = (numbers: number[]) => numbers.reduce((total, one) => total + one, 0);

async function start(completion: 'keep' | 'delete') {
  const app = await startOrderApp({ outbox: { completion } });
  const get = app.module.get.bind(app.module);
  const services = {
    backlog: get(BacklogService),
    blockedKeys: get(BlockedKeyService),
    deadLetters: get(DeadLetterService),
    destinations: get(DestinationService),
    events: get(EventLogService),
    health: get(OutboxHealthService),
    replay: get(ReplayService),
  };
  const cli = async (...args: string[]) =>
    JSON.parse((await outboxHere([...args, '--json', '--url', app.database.url])).out);
  return { app, cli, ...services, figures: new DashboardFigures(services, LIMITS) };
}
type World = Awaited<ReturnType<typeof start>>;

/** The deliveries as the search shows them, which every other view is compared with. */
async function searched({ events }: World) {
  const found = (await events.search({}, { limit: 10_000 })).events;
  return found.flatMap((event) => event.deliveries.map((one) => ({ ...one, event, eventId: event.id })));
}

async function expectViewsToAgree(world: World, seen: Set<string>) {
  const { app, cli, events, blockedKeys, deadLetters } = world;
  await app.database.query(`update outbox_delivery set created_at = least(created_at, now() - interval '10 minutes')`);
  const all = await searched(world);
  const idsIn = (state: string) => all.flatMap((one) => (one.state === state ? one.eventId : [])).sort();
  const count = (state: string) => idsIn(state).length;
  for (const { state } of all) seen.add(state);

  for (const state of ['pending', 'waiting', 'retrying', 'in-flight', 'dead'] as const) {
    const { events: listed } = await events.search({ state }, { limit: 10_000 });
    expect(listed.map(({ id }) => id).sort(), `the search for ${state}`).toEqual(idsIn(state));
    if (state === 'in-flight' || state === 'dead') continue;
    expect((await events.countPending({ state })).discardable, `discarding ${state}`).toBe(count(state));
  }

  const [status] = (await cli('status')).destinations;
  const [card] = await withBlockedKeys(world, await world.figures.read());
  const expired = await app.database.query('select id::text from outbox_delivery where lease_until < now()');
  const unleased = (...states: string[]) =>
    all.filter((one) => states.includes(one.state) && !expired.some(({ id }) => id === one.id)).length;
  for (const view of [status, card]) {
    expect(view).toMatchObject({
      pending: unleased('pending', 'waiting', 'retrying'),
      retrying: unleased('retrying'),
      expiredLeases: expired.length,
      dead: count('dead'),
      processing: count('in-flight'),
    });
  }
  if (status.expiredLeases > 0) seen.add('expired');

  const groups: FailureGroup[] = (await cli('failures')).groups;
  for (const { state, cause, count: listed } of groups) {
    const selected = state === 'dead' ? deadLetters.count({ cause }) : events.countRetrying({ cause });
    expect(await selected, `the action for a ${state} group`).toBe(listed);
  }
  for (const state of ['dead', 'retrying'])
    expect(sum(groups.map((group) => (group.state === state ? group.count : 0))), `${state} groups`).toBe(count(state));

  const holders: BlockedKey[] = (await cli('keys', 'blocked')).blockedKeys;
  const stateOf = (id: string) => all.find((one) => one.id === id)?.state;
  const failedHeads = await app.database.query(`select id::text from outbox_delivery d
    where ordering_key is not null and status = 0 and last_error is not null and not is_postponed and not exists (
      select from outbox_delivery b where b.ordering_key = d.ordering_key and b.id < d.id and (b.status = 0 or b.holds_key))`);
  const blockingLetters = (await deadLetters.list({}, { limit: 10_000 })).filter(({ blocksKey }) => blocksKey);
  expect(holders.map(({ heldBy }) => heldBy.id).sort()).toEqual(
    [...failedHeads, ...blockingLetters].map(({ id }) => id).sort(),
  );
  for (const { heldBy, followers, aggregateId } of holders) {
    const state = stateOf(heldBy.id);
    seen.add(`holder ${heldBy.isDeferred ? 'deferred' : state}`);
    expect(await events.countRetrying({ eventId: heldBy.eventId })).toBe(
      state === 'dead' || state === 'in-flight' ? 0 : 1,
    );
    if (state === 'dead') expect((await deadLetters.show(heldBy.id))?.followers).toBe(followers);
    const releasable = (await blockedKeys.listReleasable({ aggregateId })).map((key) => key.heldBy.id);
    expect(releasable.includes(heldBy.id)).toBe(state === 'dead' || heldBy.isDeferred);
  }
  const followersIn = (...states: unknown[]) =>
    sum(holders.map(({ heldBy, followers }) => (states.includes(stateOf(heldBy.id)) ? followers : 0)));
  expect(sum(groups.map(({ followers = 0 }) => followers))).toBe(followersIn('dead', 'retrying'));
  const holding = holders.filter(({ followers }) => followers > 0).map(({ heldBy }) => heldBy.eventId);
  const waitingBehind = all.flatMap(({ state, waitsBehind }) => (state === 'waiting' ? waitsBehind : []));
  expect(sum(holders.map(({ followers }) => followers)), 'followers, each counted once').toBeLessThanOrEqual(
    count('waiting') + count('in-flight'),
  );
  for (const { heldBy, aggregateId } of holders) {
    const ofAggregate = holders.filter((other) => other.aggregateId === aggregateId);
    expect(sum(ofAggregate.map(({ followers }) => followers))).toBeGreaterThanOrEqual(
      waitingBehind.filter((id) => id === heldBy.eventId).length,
    );
  }

  const [health] = (await world.health.check()).destinations;
  for (const { conditions } of [health, status]) expect(conditions.includes('blocked')).toBe(holding.length > 0);
  expect(card?.blockedKey?.heldBy.eventId).toBe(holding[0]);
  if (holding.length > 0) expect(holding).toContain(/^event (\S+)/.exec(card?.blockedReason ?? '')?.[1]);

  const isPaused = health?.conditions?.includes('paused');
  if (isPaused) seen.add('paused');
  const allowed: Record<string, string[]> = {
    dead: ['dead'],
    'in-flight': ['processing'],
    waiting: [isPaused ? 'paused' : 'blocked'],
    retrying: ['waiting', isPaused ? 'paused' : 'due'],
    pending: ['waiting', isPaused ? 'paused' : 'due'],
  };
  const left = await outboxOf(app.module, {}).store.unfinished();
  expect(left).toHaveLength(sum(Object.keys(allowed).map(count)));
  for (const { id, state } of left) expect(allowed[stateOf(id) ?? '']).toContain(state);
}

function actionsOf(world: World, random: SeededRandom) {
  const { app, events, deadLetters, blockedKeys, destinations, replay } = world;
  const store = app.openStore();
  const pick = <Item>(items: readonly Item[]) => items[random.between(0, items.length - 1)] as Item;
  const pickIn = async (...states: string[]) =>
    pick((await searched(world)).filter(({ state }) => states.includes(state)));
  let step = 0;
  const emit = () =>
    app.emit(...[1, 2].map(() => (random.chance(0.15) ? noted(randomUUID()) : changed(pick([...'abc']), ++step))));
  const dispatch = async () => {
    if (random.chance(0.5)) await app.makeDue();
    const claim = await tryClaim(store, { batchSize: random.between(1, 6), maxAttempts: 50 });
    if (claim === undefined || random.chance(0.3)) return;
    const outcomes = {
      delivered: [] as string[],
      released: [] as string[],
      rescheduled: [] as Rescheduled[],
      dead: [] as DeadLettered[],
    };
    const stopped = new Set();
    for (const { id, orderingKey } of claim.deliveries) {
      const kind = stopped.has(orderingKey)
        ? 'released'
        : pick(['delivered', 'delivered', 'failed', 'deferred', 'postponed', 'dead', 'dead']);
      if (kind !== 'delivered' && orderingKey !== undefined) stopped.add(orderingKey);
      if (kind === 'delivered' || kind === 'released') outcomes[kind].push(id);
      else if (kind === 'dead') outcomes.dead.push({ id, error: 'rejected', blocksKey: random.chance(0.8) });
      else
        outcomes.rescheduled.push({
          id,
          delayMs: 3_600_000,
          error: kind === 'deferred' ? 'deferred: not yet' : pick(['busy', 'broken']),
          refundAttempt: kind !== 'failed',
          receiver: kind === 'deferred' ? undefined : '',
          isPostponed: kind === 'postponed',
        });
    }
    await store.finalize(claim, finalization(outcomes));
  };
  const redrive = async () => {
    const letter = pick(await deadLetters.list());
    const options = { allowOutOfOrder: true, allowRepeats: true, delayMs: pick([0, 0, 3_600_000]) };
    if (letter) expect(await deadLetters.redrive({ ids: [letter.id] }, byHand, options)).toBe(1);
  };
  const retry = async () => {
    const one = await pickIn('retrying');
    if (one) expect(await events.retryNow({ eventId: one.eventId }, byHand)).toBe(1);
  };
  const discard = async () => {
    const one = await pickIn('pending', 'waiting', 'retrying', 'dead');
    if (one?.state === 'dead') expect(await deadLetters.discard({ ids: [String(one.id)] }, byHand)).toBe(1);
    else if (one) expect((await events.discardPending({ eventIds: [one.eventId] }, byHand)).discarded).toBe(1);
  };
  const release = async () => {
    const key = pick((await blockedKeys.list()).filter(({ heldBy }) => heldBy.state === 'dead' || heldBy.isDeferred));
    if (key) expect(await blockedKeys.release(key, byHand)).toBe(1);
  };
  const replayOne = async () => {
    const one = await pickIn('delivered');
    const options = { allowOutOfOrder: true, allowRepeats: true };
    if (one) await replay.replay({ ...ALL, eventIds: [one.eventId] }, byHand, options);
  };
  let isPaused = false;
  const pauseOrResume = () => {
    isPaused = !isPaused;
    return destinations[isPaused ? 'pause' : 'resume'](destination, byHand);
  };
  const expire = () => app.expireLeases();
  const round = [
    emit,
    dispatch,
    dispatch,
    dispatch,
    dispatch,
    dispatch,
    expire,
    redrive,
    retry,
    discard,
    release,
    replayOne,
  ];
  return () => [
    emit,
    ...round
      .map((action) => ({ action, place: random.next() }))
      .sort((a, b) => a.place - b.place)
      .map(({ action }) => action),
    pauseOrResume,
    pick([redrive, retry, replayOne]),
    pauseOrResume,
  ];
}

it('all views agree on the state and the holder of each delivery, and each action selects what is listed', {
  timeout: 300_000,
}, async () => {
  const seen = new Set<string>();
  for (const seed of [1, 2]) {
    const world = await start(seed % 2 === 0 ? 'keep' : 'delete');
    const random = new SeededRandom(seed);
    const actions = Array.from({ length: ROUNDS }, actionsOf(world, random)).flat();
    for (const [step, action] of actions.entries()) {
      await action();
      await expectViewsToAgree(world, seen).catch((error) => {
        error.message = `seed ${seed}, step ${step}: ${error.message}`;
        throw error;
      });
    }
  }
  expect([...seen]).toEqual(
    expect.arrayContaining([
      ...['pending', 'waiting', 'in-flight', 'retrying', 'dead', 'delivered', 'discarded', 'expired', 'paused'],
      ...['holder dead', 'holder retrying', 'holder deferred', 'holder in-flight'],
    ]),
  );
});
