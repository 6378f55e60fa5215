import { APPLICATION_CANCEL } from '../../core/database/cancellations.js';
import type { OutboxNames } from '../../core/database/table-names.js';

/** The newest changes by hand, at most $1. Locks nothing. */
export function listOperationsSql(names: OutboxNames): string {
  return `select id, at, actor, action, reason, details, affected from ${names.operation}
where action <> ${APPLICATION_CANCEL} order by id desc limit $1`;
}
