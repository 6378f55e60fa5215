import { Logger } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import type { ReceivedEvent } from '../../core/event/envelope.js';
import { type ApplyEvent, applyInTransaction } from '../../core/inbox/apply-event.js';
import type { GuardedHandler } from '../../core/inbox/guarded-handler.js';
import { toUncommittedMessage, type UncommittedMessage } from '../../core/inbox/routes/uncommitted-event.js';
import { runDetached } from '../../core/support/background.js';
import { InboxUnavailableError, TransactionNotCommittedError } from '../../core/support/errors.js';
import { describeError, logLine, printable } from '../../core/support/log-text.js';
import { outsideTransaction } from '../../core/transaction/ambient-context.js';
import { clientOf } from '../../core/transaction/connection/pg-client.js';
import {
  checkDeferredConstraints,
  isReplaceable,
  isTestTransaction,
  localSettingsOf,
  rollbackOf,
} from '../../core/transaction/outer-transaction.js';

const ADVICE = 'Exclude the route from that middleware, and use "aroundHandler" for its settings.';

/**
 * What a route's middleware did after the 503 of `applyBehindMiddleware`: `commits`, or the ids of the events that it
 * rolled back. If it always rolls back after a 503, an event can commit only with a 2xx response.
 */
const after503 = new WeakMap<GuardedHandler, 'commits' | readonly string[]>();
/** After this many rollbacks, a route stops responding 503. Fewer rollbacks may be coincidence. */
const CONCLUSIVE_ROLLBACKS = 3;

/**
 * Applies an event when middleware has opened a transaction that commits only after the response. The route uses its
 * own transaction, unless the handler may depend on what the middleware did, such as setting a tenant. In that case the
 * route joins and responds 503. If the commit succeeds, the next delivery is acknowledged as a duplicate.
 *
 * After a rollback, that event's retry gets 2xx before the commit, and after `CONCLUSIVE_ROLLBACKS` every event of the route
 * does. Neither happens once this process has seen the middleware commit after a 503 on the route. The deferred constraints
 * are checked before any response. An event that is acknowledged early is parked until its commit, so that it survives a crash.
 */
export function applyBehindMiddleware(outer: EntityManager): ApplyEvent {
  return async (handler, event, call) => {
    const apply = () => applyInTransaction(handler, event, call);
    if (!outer.queryRunner?.isTransactionActive || isTestTransaction(outer)) return apply();
    if (isReplaceable(outer)) return outsideTransaction(apply);
    let copy: UncommittedMessage | undefined;
    const applied = await applyInTransaction(handler, event, async (input) => {
      // Copy the event first, because the handler may change it.
      copy = toUncommittedMessage(handler.where, { event, settings: await localSettingsOf(outer) });
      const result = await call(input);
      await checkDeferredConstraints(outer);
      return result;
    });
    if (applied.outcome === 'duplicate' || copy === undefined) return applied;
    const message = copy;
    const seen = after503.get(handler) ?? [];
    if (seen !== 'commits' && (seen.includes(event.id) || seen.length >= CONCLUSIVE_ROLLBACKS)) {
      const ended = rollbackOf(outer);
      const unpark = await parkUntilCommit(outer, handler, event, message);
      void ended.then((rollback) => {
        if (rollback === undefined) {
          // A row that stays is harmless: its redrive is a duplicate.
          if (unpark) handler.inbox.shutdown.unfinished.add(runDetached(unpark).catch(() => undefined));
          return;
        }
        // The status did not cause the earlier rollbacks either.
        if (!rollback.hasTriedCommit && after503.get(handler) !== 'commits') after503.delete(handler);
        const error = new TransactionNotCommittedError(
          `event ${event.id} was acknowledged and then rolled back. Redrive it, or send it again. ${ADVICE}`,
          rollback.cause,
        );
        new Logger('Inbox').error(printable(error.message));
        handler.inbox.failures?.parkAcknowledged({ error, handler, event }, message);
      });
      return applied;
    }
    void rollbackOf(outer).then((rollback) => {
      const earlier = after503.get(handler) ?? [];
      const commits = earlier === 'commits' || (rollback?.hasTriedCommit ?? true);
      after503.set(handler, commits ? 'commits' : [...earlier, event.id]);
    });
    throw new InboxUnavailableError(
      `${handler.where} ran in a transaction that middleware commits after the response, so event ${event.id} cannot be acknowledged yet. ${ADVICE}`,
      handler.inbox.options.retryAfterSeconds,
    );
  };
}

/** @returns a function that removes the parked event. Undefined if it is not parked, which must not cause endless retries. */
async function parkUntilCommit(
  { queryRunner }: EntityManager,
  handler: GuardedHandler,
  event: ReceivedEvent,
  copy: UncommittedMessage,
): Promise<(() => Promise<void>) | undefined> {
  const error = new TransactionNotCommittedError(
    `event ${event.id} was acknowledged before the commit of middleware. If it stays parked, redrive it. ${ADVICE}`,
  );
  let reason = 'SQLite has only one connection';
  try {
    if (queryRunner && clientOf(queryRunner)) {
      return await handler.inbox.failures?.parkUntilCommit({ error, handler, event }, copy);
    }
  } catch (cause) {
    reason = describeError(cause);
  }
  const fields = { handler: handler.where, id: event.id, reason };
  new Logger('Inbox').warn(`${logLine('event acknowledged before its commit, and not parked', fields)} ${ADVICE}`);
  return undefined;
}
