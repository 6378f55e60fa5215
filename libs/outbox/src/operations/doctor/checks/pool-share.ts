import type { ResolvedDispatcher } from '../../../core/config/resolved-options.js';
import { type Check, ok, problem, warning } from '../finding.js';

const MUCH = 0.8;

/** A process that gets no connection neither emits nor dispatches. */
export const poolShareCheck: Check = {
  name: 'connections',
  isAtStart: true,
  needsPrimary: true,
  async look({ database, outbox, applicationPoolSize }) {
    const { allowed, used, listening } = await database.connections();
    const advice = 'Lower the pool size or "dispatcher.poolSize", raise "max_connections", or use a connection pooler.';
    if (applicationPoolSize === undefined) {
      const found = `${used} of ${allowed} connections are in use; pool sizes are unknown without --config`;
      return used > MUCH * allowed ? warning(found, advice) : ok(found);
    }
    const isPartial = outbox !== undefined && outbox.options === undefined;
    const dispatching = outbox?.options === undefined ? 0 : connectionsOf(outbox.options.dispatcher);
    const processes = Math.max(1, listening);
    const each = applicationPoolSize + dispatching;
    const mine = processes * each;
    const sum = `${processes} ${processes === 1 ? 'process' : 'processes'} × (${applicationPoolSize} of the application + ${isPartial ? 'an unknown number' : dispatching} of the dispatcher) ${isPartial ? '≥' : '='} ${mine} of ${allowed} connections; ${used} are used now`;
    if (mine > allowed) return problem(`over the limit: ${sum}`, advice);
    if (Math.max(mine, used) > MUCH * allowed) return warning(`near the limit: ${sum}`, advice);
    return ok(sum);
  },
};

/** Its own pool, and one to listen. */
function connectionsOf({ enabled, poolSize, wakeUp, schedule }: ResolvedDispatcher): number {
  if (!enabled) return 0;
  return poolSize + (wakeUp && schedule === 'loop' ? 1 : 0);
}
