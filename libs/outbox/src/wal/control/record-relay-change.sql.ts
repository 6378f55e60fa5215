import type { OutboxNames } from '../../core/database/table-names.js';

/** Writes a change of the relay down: who ($1), what ($2), why ($3), with its details ($4) and how many deliveries it queued ($5). */
export function recordRelayChangeSql(names: OutboxNames): string {
  return `insert into ${names.operation} (actor, action, reason, details, affected) values ($1, $2, $3, $4::jsonb, $5)`;
}
