import type { SqlClient } from '../database/sql.js';
import { isInaccessible } from '../database/sql-state.js';
import type { OutboxNames } from '../database/table-names.js';
import { ConfigurationError } from '../support/errors.js';
import { READ_TRIGGER_OWNER_SQL } from './order-trigger.sql.js';

export interface TriggerObstacle {
  readonly found: string;
  readonly advice: string;
}

/**
 * Undefined if the order's trigger is enabled, and its role can read and update every row of the queue. Without a privilege,
 * commits fail. Under row-level security, the trigger finds no later delivery and leaves the wrong order without an error.
 */
export async function findTriggerObstacle(
  client: SqlClient,
  { delivery }: OutboxNames,
): Promise<TriggerObstacle | undefined> {
  const [owner] = (await client.query(READ_TRIGGER_OWNER_SQL, [delivery])).rows;
  if (owner === undefined) return undefined;
  const { role, schema, policy, restrictive, queue_owner: queueOwner, schema_owner: schemaOwner } = owner;
  if (owner.is_disabled) {
    return {
      found: 'the trigger that orders events is disabled, so they would arrive out of order',
      advice: `As role ${queueOwner}, run \`alter table ${delivery} enable trigger place_at_commit\`.`,
    };
  }
  const steps = [
    owner.lacks_schema && `As role ${schemaOwner}, run \`grant usage on schema ${schema} to ${role}\`.`,
    owner.lacks_grant && `As role ${queueOwner}, run \`grant select, update on ${delivery} to ${role}\`.`,
    owner.lacks_policy &&
      `As role ${queueOwner}, run \`create policy ${policy} on ${delivery} to ${role} using (true)\`.`,
    restrictive &&
      `As role ${queueOwner}, limit the restrictive policy ${restrictive} to other roles with \`alter policy <name> on ${delivery} to <roles>\`.`,
  ].filter(Boolean);
  if (steps.length === 0) return undefined;
  return {
    found: `the trigger that orders events runs as role ${role}, which cannot read and update every row of ${delivery}, so emits would fail or their events arrive out of order`,
    advice: steps.join(' '),
  };
}

/** @throws ConfigurationError if the order's trigger cannot do its work. */
export async function requireOrderTrigger(client: SqlClient, names: OutboxNames): Promise<void> {
  // The other startup checks report a schema that this role cannot use.
  const obstacle = await findTriggerObstacle(client, names).catch((error: unknown) =>
    isInaccessible(error) ? undefined : Promise.reject(error),
  );
  if (obstacle !== undefined) throw new ConfigurationError(`${obstacle.found}. ${obstacle.advice}`);
}
