import { isInaccessible, sqlStateOf } from '../../core/database/sql-state.js';
import { describeBlockage, type Holders, listHolders } from '../parked-messages/listed-messages.js';
import type { ExaminedInbox } from './examined.js';
import { type Check, warning } from './finding.js';

const UNDEFINED_COLUMN = '42703';

/** Undefined if nothing is held, and for tables that are missing, not granted, or too old to hold anything. */
export async function findHolders(failed: ExaminedInbox['failed'], limit: number): Promise<Holders | undefined> {
  try {
    const found = await listHolders(failed, limit);
    return found.total === 0 ? undefined : found;
  } catch (error) {
    if (isInaccessible(error) || sqlStateOf(error) === UNDEFINED_COLUMN) return undefined;
    throw error;
  }
}

/** Only warns, so that a held aggregate does not stop the deployment that fixes its handler. */
export const holdCheck: Check = {
  name: 'blocked aggregates',
  runsAtStartup: false,
  async inspect({ inbox }) {
    const found = inbox && (await findHolders(inbox.failed, 1));
    if (found === undefined) return undefined;
    const more = found.total > 1 ? [`${found.total} aggregates are blocked in all`] : [];
    return warning(
      [...found.holders.map(describeBlockage), ...more].join('; '),
      'Fix the cause and redrive the message. `outbox inbox parked` shows its error.',
    );
  },
};
