import type { StartShop } from './job.js';
import { useLastRelease } from './last-release.js';

/** Loaded on demand, so that a side's process has only its own packages. */
const SIDES = {
  listener: async () => (await import('./listener-shop.js')).startListener,
  'listener, whole pool': async () => (await import('./listener-shop.js')).startListenerWithWholePool,
  'listener, no transaction': async () => (await import('./listener-shop.js')).startListenerWithoutTransaction,
  'batch listener': async () => (await import('./listener-shop.js')).startBatchListener,
  'batch listener, one statement': async () => (await import('./listener-shop.js')).startBulkListener,
  'graphile-worker': async () => (await import('./graphile-shop.js')).startGraphile,
  'graphile-worker with an inbox': async () => (await import('./graphile-shop.js')).startGraphileWithInbox,
  'pg-boss': async () => (await import('./pg-boss-shop.js')).startPgBoss,
  'pg-boss, one statement': async () => (await import('./pg-boss-shop.js')).startBulkPgBoss,
  'hand-written': async () => (await import('./hand-written-shop.js')).startHandWritten,
} satisfies Record<string, () => Promise<StartShop>>;

/** After the name of a listener's side, this selects the library of the last release. */
export const OF_LAST_RELEASE = ', last release';

export type ShopName = keyof typeof SIDES;
export type SideName = ShopName | `${ShopName}${typeof OF_LAST_RELEASE}`;

export function loadSide(side: SideName): Promise<StartShop> {
  if (side.endsWith(OF_LAST_RELEASE)) useLastRelease();
  return SIDES[side.replace(OF_LAST_RELEASE, '') as ShopName](); // what remains without the suffix
}
