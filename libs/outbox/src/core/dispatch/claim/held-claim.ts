import type { Published } from '../finalize/settle-outcomes.js';
import type { Claim } from '../queue/delivery-store.js';
import type { Visit } from '../retry/visit.js';
import type { LeaseKeeper } from './lease-keeper.js';

/** A claim, from its answer until its last outcome is written. */
export interface HeldClaim {
  readonly lease: LeaseKeeper;
  /** The destination, as the claim found it. */
  readonly visit: Visit;
  /** The count of Breakers when it was requested. After another opening, nothing more of it starts. */
  readonly openings: number;
  /** Whether it has several deliveries of one aggregate. */
  readonly hasFollowers: boolean;
  /** Outcomes that wait to be written, in the order of each aggregate. */
  readonly finished: Published[];
  /** One write at a time, so that no follower is recorded before its head. After a write was given up, none follows. */
  state: 'open' | 'writing' | 'abandoned';
}

export type Chain = Claim['deliveries'][number][];

/** The deliveries by aggregate, in order. Each unordered delivery is a chain of its own. */
export function chainsOf({ deliveries }: Claim): Chain[] {
  const chains: Chain[] = [];
  const byKey = new Map<string | undefined, Chain>();
  for (const delivery of deliveries) {
    const chain = byKey.get(delivery.orderingKey) ?? [];
    if (chain.push(delivery) > 1) continue;
    chains.push(chain);
    if (delivery.orderingKey !== undefined) byKey.set(delivery.orderingKey, chain);
  }
  return chains;
}
