import type { EntityManager } from 'typeorm';
import { InboxUnavailableError } from '../../../errors/index.js';
import { isTestTransaction, isUnused, outsideTransaction } from '../../../transaction/index.js';
import { type ApplyEvent, applyInTransaction } from '../../core/apply-event.js';

/**
 * For a request that arrives in a transaction of middleware, which commits only after the response. The route uses its own
 * transaction instead, unless the handler may depend on what the middleware did, such as setting a tenant. It then joins,
 * and leaves the acknowledgement to the next delivery, which is a duplicate if the commit succeeded.
 */
export function applyBehindMiddleware(outer: EntityManager): ApplyEvent {
  return async (handler, event, call) => {
    const apply = () => applyInTransaction(handler, event, call);
    if (!outer.queryRunner?.isTransactionActive || isTestTransaction(outer)) return apply();
    if (isUnused(outer)) return outsideTransaction(apply);
    const applied = await apply();
    if (applied.outcome === 'duplicate') return applied;
    throw new InboxUnavailableError(
      `${handler.where} ran in a transaction that middleware commits after the response, so event ${event.id} cannot be acknowledged yet. Exclude the route from that middleware, and use "aroundHandler" for its settings.`,
      handler.inbox.options.retryAfterSeconds,
    );
  };
}
