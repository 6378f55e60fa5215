import type { OutboxNames } from '../table-names.js';

/** The newest changes by hand, at most $1. Locks nothing. */
export function listOperationsSql(names: OutboxNames): string {
  return `select id, at, actor, action, reason, details, affected from ${names.operation} order by id desc limit $1`;
}

/** Records a change that is about to start: $1 who, $2 why, $3 details, $4 action. One row. */
export function beginOperationSql(names: OutboxNames): string {
  return `insert into ${names.operation} (actor, reason, details, action, affected)
values ($1, $2, $3::jsonb || '{"unfinished": true}', $4, 0) returning id`;
}

/** Completes the entry $1 with the count $2. Locks that row. */
export function finishOperationSql(names: OutboxNames): string {
  return `update ${names.operation} set affected = $2, details = details - 'unfinished' where id = $1`;
}
