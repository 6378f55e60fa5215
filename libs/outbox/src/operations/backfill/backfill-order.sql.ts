import { orderedFor } from '../../core/config/order.js';
import type { Routing } from '../../core/config/resolve-routing.js';
import { isOrderedAt } from '../../core/emit/store/insert-deliveries.sql.js';

/**
 * A JSON parameter: the destinations that do not order `numbered` events, and those that do not order `unnumbered` ones.
 * A destination that is not configured counts as keeping order.
 */
export function optOutsOf(destinations: Routing['destinations'] = new Map()): string {
  const optingOut = (ordered: true | undefined): string[] =>
    [...destinations.keys()].filter((name) => orderedFor({ ordered }, [name], destinations)?.length === 0);
  return JSON.stringify({ numbered: optingOut(true), unnumbered: optingOut(undefined) });
}

/** A condition: the event keeps its order at the destination. The emit has decided that only for those it was routed to. */
export function keepsOrderAt(event: string, destination: string, optOuts: string): string {
  const kind = `case when ${event}.sequence is null then 'unnumbered' else 'numbered' end`;
  return `case when ${destination} = any (${event}.destinations) then ${isOrderedAt(event, destination)}
    else (${event}.sequence is not null or ${event}.ordered_for is not null) and not (${optOuts} -> ${kind}) ? ${destination} end`;
}
