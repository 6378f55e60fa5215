import type { StartShop } from './job.js';

/** Loaded on demand, so that a side's process has only its own packages. */
export const SIDES = {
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

export type SideName = keyof typeof SIDES;
