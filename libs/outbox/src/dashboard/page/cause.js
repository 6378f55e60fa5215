import { el } from './dom.js';
import { because } from './sentences.js';

/** Why a destination is in its state, with a link to its blocked aggregates if it has any. */
export function causeOf(destination) {
  if (destination.blockedReason === undefined) return [because(destination)];
  const href = `#blocked-aggregates?${new URLSearchParams({ destination: destination.name })}`;
  return [`${because(destination)} `, el('a', { href }, 'Show blocked aggregates')];
}
