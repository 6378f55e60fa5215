import { readBrokerMessage } from '../../brokers/shared/broker-message.js';
import type { FailedMessageStore } from '../../brokers/shared/parking/failed-message-store.js';
import type { ParkedMessage } from '../../brokers/shared/parking/parked-rows.js';
import type { ReceivedEvent } from '../../core/event/envelope.js';
import type { InboxHandlers } from '../../core/inbox/discovery/inbox-handlers.js';
import type { GuardedHandler } from '../../core/inbox/guarded-handler.js';
import { orderedDigestOf } from '../../core/inbox/hold-rules.js';
import { readUncommitted } from '../../core/inbox/routes/uncommitted-event.js';
import { handlersFor, mayHaveBeenPassed } from './redrive-message.js';

/** The bodies of all messages may not fit in memory. */
const READ_AT_ONCE = 100;

/** The ids of the selected messages that a redrive does not run, unless it may run them out of order. */
export interface LeftOut {
  /** They wait behind a message that is not selected. */
  readonly behind: readonly string[];
  /** They hold nothing, so later events of their aggregates may have passed them. */
  readonly passed: readonly string[];
}

/**
 * Previews a redrive without calling a handler.
 *
 * @param handlers of the running application. Without them, `passed` assumes that each handler has the default options.
 */
export async function findLeftOut(
  store: FailedMessageStore,
  ids: readonly string[],
  handlers?: InboxHandlers,
): Promise<LeftOut> {
  const selected = new Set(ids);
  const behind: string[] = [];
  const passed: string[] = [];

  async function isPassed(message: ParkedMessage): Promise<boolean> {
    const handler = handlers && handlersFor(message, handlers)[0]?.handler;
    // The redrive of an unreadable message fails instead.
    const event = await readEvent(message, handler).catch(() => undefined);
    const digest = event && orderedDigestOf(handler ?? {}, event);
    if (event === undefined || digest === undefined) return false;
    if (mayHaveBeenPassed(handler ?? {}, event)) return true;
    const holder = await store.holds.next({ consumer: message.consumer, digest });
    return holder !== undefined && BigInt(holder.id) < BigInt(message.id) && !selected.has(holder.id);
  }

  for (let from = 0; from < ids.length; from += READ_AT_ONCE) {
    for (const message of await store.list({ ids: ids.slice(from, from + READ_AT_ONCE) }, READ_AT_ONCE)) {
      const { id, heldBy, followers } = message;
      if (heldBy !== undefined && !selected.has(heldBy)) behind.push(id);
      if (heldBy === undefined && followers === undefined && (await isPassed(message))) passed.push(id);
    }
  }
  return { behind, passed };
}

async function readEvent(message: ParkedMessage, handler: GuardedHandler | undefined): Promise<ReceivedEvent> {
  const source = handler?.source?.();
  // Only the order is read here. The redrive verifies a signature if it must.
  return readUncommitted(message)?.event ?? readBrokerMessage(message, source && { read: (one) => source.read(one) });
}
