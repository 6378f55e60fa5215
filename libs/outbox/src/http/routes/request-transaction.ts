import { Logger } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { type ApplyEvent, applyInTransaction } from '../../core/inbox/apply-event.js';
import type { GuardedHandler } from '../../core/inbox/guarded-handler.js';
import { InboxUnavailableError } from '../../core/support/errors/inbox-errors.js';
import { outsideTransaction } from '../../core/transaction/ambient-context.js';
import {
  checkDeferredConstraints,
  isReplaceable,
  isTestTransaction,
  rollbackOf,
} from '../../core/transaction/outer-transaction.js';

const ADVICE = 'Exclude the route from that middleware, and use "aroundHandler" for its settings.';

/** Whether a route's middleware has ever tried to commit after the 503 below. If it only rolls back, an event needs a 2xx. */
const commitsAfter503 = new WeakMap<GuardedHandler, boolean>();

/**
 * For a request that arrives in a transaction of middleware, which commits only after the response. The route uses its own
 * transaction instead, unless the handler may depend on what the middleware did, such as setting a tenant. It then joins,
 * and leaves the acknowledgement to the next delivery, which is a duplicate if the commit succeeded.
 */
export function applyBehindMiddleware(outer: EntityManager): ApplyEvent {
  return async (handler, event, call) => {
    const apply = () => applyInTransaction(handler, event, call);
    if (!outer.queryRunner?.isTransactionActive || isTestTransaction(outer)) return apply();
    if (isReplaceable(outer)) return outsideTransaction(apply);
    const applied = await applyInTransaction(handler, event, async (input) => {
      const result = await call(input);
      await checkDeferredConstraints(outer);
      return result;
    });
    if (applied.outcome === 'duplicate') return applied;
    if (commitsAfter503.get(handler) === false) {
      new Logger('Inbox').warn(
        `${handler.where} acknowledges event ${event.id} before the commit, because middleware rolls its transaction back after any other response. The event is lost if that commit fails. ${ADVICE}`,
      );
      return applied;
    }
    void rollbackOf(outer).then((rollback) => {
      if (!commitsAfter503.get(handler)) commitsAfter503.set(handler, rollback?.hasTriedCommit ?? true);
    });
    throw new InboxUnavailableError(
      `${handler.where} ran in a transaction that middleware commits after the response, so event ${event.id} cannot be acknowledged yet. ${ADVICE}`,
      handler.inbox.options.retryAfterSeconds,
    );
  };
}
