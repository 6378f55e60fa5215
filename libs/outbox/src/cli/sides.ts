import { outboxComponent } from '../core/schema/outbox-component.js';
import { readVersion } from '../core/schema/schema-guard.js';
import type { Session } from './session.js';

/** Without a configuration, the tables decide. If there are none, reading the outbox reports that. */
export async function sidesOf(session: Session): Promise<{ hasOutbox: boolean; hasInbox: boolean }> {
  const { outbox, inbox } = session.config ?? {};
  if (inbox !== undefined) return { hasOutbox: outbox !== undefined, hasInbox: true };
  const dataSource = await session.dataSource();
  const hasInbox = (await readVersion(dataSource, (await session.inboxDatabase()).component)).version > 0;
  if (!hasInbox || outbox !== undefined) return { hasOutbox: true, hasInbox };
  const hasOutbox =
    dataSource.options.type === 'postgres' &&
    (await readVersion(dataSource, outboxComponent(session.outboxNames))).version > 0;
  return { hasOutbox, hasInbox };
}
