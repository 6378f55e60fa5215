import 'reflect-metadata';
import { setTimeout as sleep } from 'node:timers/promises';
import pg from 'pg';
import { replyAndSuspend } from '../measure/child-process.js';
import { until } from '../measure/until.js';
import type { StartShop } from '../whole-job/job.js';
import { useLastRelease } from '../whole-job/last-release.js';
import { useOtherBuild } from '../whole-job/other-build.js';
import { JOB } from '../whole-job/own-job.js';
import { setLineCount } from '../whole-job/payload.js';
import { type IdleRound, type Round, type RoundResult, Rounds } from '../whole-job/rounds.js';
import { OF_LAST_RELEASE, OF_OTHER_BUILD, type ShopName, type SideName, UNORDERED } from '../whole-job/sides.js';

// Runs one side of the whole-job benchmark. It responds to each round with its result, and is suspended in between.

/** For what the database does not show, such as a broker's acknowledgement. */
const SETTLE_MS = 20;

/** Loaded on demand, so that a side's process has only its own packages. */
const SHOPS: Readonly<Record<ShopName, () => Promise<StartShop>>> = {
  listener: async () => (await import('../whole-job/listener-shop.js')).startListener,
  'listener, whole pool': async () => (await import('../whole-job/listener-shop.js')).startListenerWithWholePool,
  'listener, no transaction': async () =>
    (await import('../whole-job/listener-shop.js')).startListenerWithoutTransaction,
  'batch listener': async () => (await import('../whole-job/listener-shop.js')).startBatchListener,
  'batch listener, one statement': async () => (await import('../whole-job/listener-shop.js')).startBulkListener,
  '@EmitsEvent': async () => (await import('../whole-job/partial-shops.js')).startDecoratedEmitter,
  'emit()': async () => (await import('../whole-job/partial-shops.js')).startEmitter,
  HTTP: async () => (await import('../whole-job/remote-shops.js')).startOverHttp,
  NATS: async () => (await import('../whole-job/remote-shops.js')).startOverNats,
  'inbox route': async () => (await import('../whole-job/partial-shops.js')).startInboxRoute,
  'graphile-worker': async () => (await import('../whole-job/graphile-shop.js')).startGraphile,
  'graphile-worker with an inbox': async () => (await import('../whole-job/graphile-shop.js')).startGraphileWithInbox,
  'pg-boss': async () => (await import('../whole-job/pg-boss-shop.js')).startPgBoss,
  'pg-boss, one statement': async () => (await import('../whole-job/pg-boss-shop.js')).startBulkPgBoss,
  'hand-written': async () => (await import('../whole-job/hand-written-shop.js')).startHandWritten,
  'hand-written emit': async () => (await import('../whole-job/hand-written-shop.js')).startHandWrittenEmitter,
  'hand-written HTTP': async () => (await import('../whole-job/hand-written-remote-shops.js')).startHandWrittenOverHttp,
  'hand-written NATS': async () => (await import('../whole-job/hand-written-remote-shops.js')).startHandWrittenOverNats,
};

const [side, , url] = process.argv.slice(2) as [SideName, string, string]; // given by the target
const rounds = new Rounds(JOB);
if (side.endsWith(OF_LAST_RELEASE)) useLastRelease();
if (side.endsWith(OF_OTHER_BUILD)) useOtherBuild();
const shopName = side.replace(OF_LAST_RELEASE, '').replace(OF_OTHER_BUILD, '').replace(UNORDERED, '') as ShopName; // what remains without the suffix
const shop = await (await SHOPS[shopName]())(url, rounds.apply);
const observer = new pg.Client({ connectionString: url });
await observer.connect();

/** A side that is suspended with unfinished work would lose its lease or transaction. */
async function runToTheEnd(round: Round): Promise<RoundResult> {
  setLineCount(round.lines);
  const result = await rounds.run(shop, round);
  const has = (rows: number, sql: string) => async (): Promise<boolean> =>
    (await observer.query(`select count(*)::int from (${sql}) as found`)).rows[0].count === rows;
  if (JOB.effect !== 'mail') {
    await until(has(result.applied, 'select from shipments'), { failure: `${side} did not store each effect once` });
  }
  if (shop.unfinishedSql) await until(has(0, shop.unfinishedSql), { failure: `${side} did not finish its work` });
  await sleep(SETTLE_MS);
  return result;
}

/** A poll that is suspended halfway would time out. */
async function reply(message: unknown): Promise<void> {
  await rounds.untilQuiet();
  replyAndSuspend(message);
}

process.on('disconnect', async () => {
  await shop.close?.();
  process.exit(0);
});
process.on('message', async (round: Round | IdleRound) =>
  reply(await ('idleMs' in round ? rounds.idle(shop, round) : runToTheEnd(round))),
);
await reply('ready');
