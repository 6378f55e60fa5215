import { el } from './dom.js';
import { because } from './sentences.js';

/** The health check's advice names this command, for which the page has a tab. */
const LIST_COMMAND = /`[^`]*outbox keys blocked[^`]*`/;

/** Why a destination is in its state, with a link to its blocked aggregates if they are the cause. */
export function causeOf(destination) {
  const href = `#blocked-aggregates?${new URLSearchParams({ destination: destination.name })}`;
  const [before, ...after] = because(destination).split(LIST_COMMAND);
  if (after.length > 0)
    return [before, ...after.flatMap((text) => [el('a', { href }, 'the list of blocked aggregates'), text])];
  return destination.blockedKey ? [`${before} `, el('a', { href }, 'Show blocked aggregates')] : [before];
}
