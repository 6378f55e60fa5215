import 'reflect-metadata';
import type { StartShop } from '../whole-job/job.js';
import { useLastRelease } from '../whole-job/last-release.js';
import { JOB } from '../whole-job/own-job.js';
import { type Round, Rounds } from '../whole-job/rounds.js';
import { OF_LAST_RELEASE, type ShopName, type SideName, UNORDERED } from '../whole-job/sides.js';

// Runs one side of the whole-job benchmark. It responds to each Round with a RoundResult.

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
  'loop of emits': async () => (await import('../whole-job/partial-shops.js')).startEmitLoop,
  HTTP: async () => (await import('../whole-job/remote-shops.js')).startOverHttp,
  NATS: async () => (await import('../whole-job/remote-shops.js')).startOverNats,
  'inbox route': async () => (await import('../whole-job/partial-shops.js')).startInboxRoute,
  'graphile-worker': async () => (await import('../whole-job/graphile-shop.js')).startGraphile,
  'graphile-worker with an inbox': async () => (await import('../whole-job/graphile-shop.js')).startGraphileWithInbox,
  'pg-boss': async () => (await import('../whole-job/pg-boss-shop.js')).startPgBoss,
  'pg-boss, one statement': async () => (await import('../whole-job/pg-boss-shop.js')).startBulkPgBoss,
  'hand-written': async () => (await import('../whole-job/hand-written-shop.js')).startHandWritten,
};

const [side, , url] = process.argv.slice(2) as [SideName, string, string]; // given by the target
const rounds = new Rounds(JOB);
if (side.endsWith(OF_LAST_RELEASE)) useLastRelease();
const startShop = await SHOPS[side.replace(OF_LAST_RELEASE, '').replace(UNORDERED, '') as ShopName](); // what remains without the suffix
const shop = await startShop(url, rounds.apply);

process.on('disconnect', async () => {
  await shop.close?.();
  process.exit(0);
});
process.on('message', async (round: Round) => process.send?.(await rounds.run(shop, round)));
process.send?.('ready');
