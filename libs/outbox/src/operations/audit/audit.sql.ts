import { APPLICATION_CANCEL } from '../../core/database/fragments.sql.js';
import type { InboxNames, OutboxNames } from '../../core/database/table-names.js';

/** The newest $1 operator actions, without their `RetentionHold`. Locks nothing. */
export function listOperationsSql(names: OutboxNames): string {
  return `select id, at, action, reason, details - 'hold' as details, affected, actor as by from ${names.operation}
where action <> ${APPLICATION_CANCEL} order by id desc limit $1`;
}

/** The newest entries, at most $1, by primary key. Locks nothing. */
export function listInboxOperationsSql({ audit }: InboxNames): string {
  return `select id, at, actor, action, reason, details, affected from ${audit} order by id desc limit $1`;
}

/** Records a change that is about to start: $1 actor, $2 reason, $3 action, $4 details. One row. */
export function beginInboxOperationSql({ audit }: InboxNames): string {
  return `insert into ${audit} (actor, reason, action, details, affected) values ($1, $2, $3, $4, 0) returning id`;
}

/** Sets the count $1 and the details $2 of entry $3. Locks that row. */
export function finishInboxOperationSql({ audit }: InboxNames): string {
  return `update ${audit} set affected = $1, details = $2 where id = $3 returning id`;
}
