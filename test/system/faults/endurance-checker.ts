import { type Databases, PATHS, type Path } from './endurance-paths.js';

export type Tally = Awaited<ReturnType<typeof tallyPath>>;

interface Effect {
  readonly event_id: string;
  readonly order_id: string;
  readonly wave: number;
  readonly step: number;
  readonly idempotency_key: string | null;
}

/** Compares the events that were committed for a path with its effects, in one pass over each. */
export async function tallyPath(databases: Databases, path: Path) {
  const events = await databases.orders.query<{ id: string }>(
    'select id from outbox_event where $1 = any(destinations)',
    [path.destination],
  );
  const effects = await databases[path.database].query<Effect>(
    `select event_id, order_id, wave, step, idempotency_key from ${path.table} order by id`,
  );
  const steps = await databases.orders.query<{ wave: number; step: number; version: number }>('table steps');
  const versions = new Map(steps.map(({ wave, step, version }) => [`${wave} ${step}`, version]));
  const first = new Map<string, Effect>();
  for (const effect of effects) if (!first.has(effect.event_id)) first.set(effect.event_id, effect);
  const applied = events.filter(({ id }) => first.has(id)).length;
  return {
    path,
    committed: events.length,
    lost: events.length - applied,
    duplicated: effects.length - first.size,
    // Without a transaction, a crash can repeat calls whose successors have run, so only the first calls have an order.
    reordered: countReordered(path.guarantee === 'once' ? effects : first.values(), versions),
    /** Events that have an effect here, but were not committed for this path. */
    unexpected: first.size - applied,
    wrongKeys: path.guarantee === 'once' ? 0 : countWrongKeys(effects, first),
  };
}

/** One path at a time, to limit memory. */
export async function tallyAllPaths(databases: Databases): Promise<Tally[]> {
  const tallies: Tally[] = [];
  for (const path of PATHS) tallies.push(await tallyPath(databases, path));
  return tallies;
}

/** The counts that break the path's guarantee. */
export function violations({
  path,
  lost,
  duplicated,
  reordered,
  unexpected,
  wrongKeys,
}: Tally): Record<string, number> {
  const forbidden = {
    lost,
    unexpected,
    wrongKeys,
    ...(!path.isUnordered && { reordered }),
    ...(path.guarantee === 'once' && { duplicated }),
  };
  return Object.fromEntries(Object.entries(forbidden).filter(([, count]) => count !== 0));
}

/** @param versions by wave and step: the version that its transaction gave the wave's row. */
function countReordered(effects: Iterable<Effect>, versions: ReadonlyMap<string, number>): number {
  const highest = new Map<string, number>();
  let count = 0;
  for (const { order_id, wave, step } of effects) {
    const version = versions.get(`${wave} ${step}`);
    if (version === undefined || version < (highest.get(order_id) ?? 0)) count += 1;
    else highest.set(order_id, version);
  }
  return count;
}

/** Counts keys that are missing, differ from that of the event's first call, or also belong to another event. */
function countWrongKeys(calls: readonly Effect[], first: ReadonlyMap<string, Effect>): number {
  const changed = calls.filter(
    ({ event_id, idempotency_key: key }) => !key || key !== first.get(event_id)?.idempotency_key,
  );
  const distinct = new Set([...first.values()].map(({ idempotency_key }) => idempotency_key));
  return changed.length + first.size - distinct.size;
}
