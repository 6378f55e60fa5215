import { printable } from '../core/support/log-text.js';
import { findHolders } from '../operations/doctor/hold-check.js';
import { describeBlockage, type Holders } from '../operations/parked-messages/listed-messages.js';
import { commandLine } from './command-line.js';
import type { ConnectionOptions, Session } from './session.js';

/** How many messages a remark names. */
export const MOST_NAMED = 10;

/** The aggregates that the inbox holds, for a command that also works without one. Undefined if there are none. */
export async function findBlockedByParked(session: Session, limit: number = MOST_NAMED): Promise<Holders | undefined> {
  return findHolders((await session.inboxDatabase()).failed, limit);
}

export function blockedByParkedText({ holders, total }: Holders, connection: ConnectionOptions): string {
  const more = total - holders.length;
  return [
    ...holders.map((holder) => printable(`${describeBlockage(holder)}.`)),
    ...(more > 0 ? [`Other aggregates that a parked message blocks: ${more}.`] : []),
    `For the errors and the next step, run \`${commandLine(['inbox', 'parked'], {}, connection)}\`.`,
  ].join('\n');
}
