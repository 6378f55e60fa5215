import { literal } from '../../database/sql.js';
import type { OutboxNames } from '../../database/table-names.js';
import type { SchemaStep } from '../component.js';
import { copyGrants } from './outbox-0006-failing-receivers.js';

/**
 * The archive keeps the `history` of a delivery that has failed. Dispatchers now write to it with every `completion`, so it
 * gets the grants of the queue. A role that dispatches needs `insert` on it, even if it may not emit.
 *
 * An ordered delivery that `is_erased` was in flight during an erasure. It holds its aggregate until its lease is returned or
 * taken over. A trigger then deletes it, which also covers released dispatchers and discards the error that they write.
 *
 * `is_external` records the option `externalEndpoints`, for tools that do not have the application's configuration.
 */
export function historyAndErasure(names: OutboxNames): SchemaStep {
  const { archive, delivery, destination, schema } = names;
  const remove = `${schema}.${names.index('delivery', 'remove')}()`;
  const body = `begin
  delete from ${delivery} where id = new.id;
  return null;
end`;
  return {
    version: 7,
    name: 'history-and-erasure',
    compatibleFrom: 1,
    up: [
      `alter table ${archive} add column history jsonb`,
      copyGrants(delivery, archive, 'insert, update, delete'),
      `alter table ${delivery} add column is_erased boolean not null default false`,
      `create or replace function ${remove} returns trigger language plpgsql as ${literal(body)}`,
      `create trigger remove_erased after update of lease_until on ${delivery} for each row
when (old.is_erased and (new.lease_until is null or new.lease_version <> old.lease_version)) execute function ${remove}`,
      `alter table ${destination} add column is_external boolean not null default false`,
    ],
    down: [
      `alter table ${destination} drop column is_external`,
      `drop function ${remove} cascade`,
      `alter table ${delivery} drop column is_erased`,
      `alter table ${archive} drop column history`,
    ],
  };
}
