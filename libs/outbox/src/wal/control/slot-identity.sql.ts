import { literal } from '../../core/database/sql.js';
import { suggestedCommand } from '../../core/support/log-text.js';

// Slot names are unique on a server, and PostgreSQL lets any database drop any slot. A name does not prove ownership: a
// copy of a database records the original's slot, and a renamed database keeps the slot of its former name.

/** A subquery with the slots of this database. Look up every slot here before it is read, terminated or dropped. */
export const OWN_SLOTS = '(select * from pg_replication_slots where database = current_database())';

/**
 * An expression: the OID of this database, which a rename keeps and a copy does not. It needs no grant on `pg_database`, but
 * locks the database against a rename or a drop, so keep it out of the application's transactions.
 */
const DATABASE_OID = `(select objid from pg_get_object_address('database', array[current_database()::text], '{}'))`;

/** The usual name of an outbox's slot. @param table an expression that yields the event log's name. */
export function slotNameOf(table: string): string {
  return `'outbox_' || left(encode(sha256(convert_to(current_database() || '.' || ${table}, 'UTF8')), 'hex'), 16)`;
}

/** The name of an outbox's slot if the usual name is taken. */
export function alternateSlotNameOf(table: string): string {
  return `${slotNameOf(table)} || '_' || ${DATABASE_OID}`;
}

/** The statement that a message prints for dropping a slot. It does nothing in another database than the slot's. */
export function dropSlotAdvice(slot: string): string {
  const name = literal(slot);
  return `select pg_drop_replication_slot(${name}) from pg_replication_slots where slot_name = ${name} and database = current_database()`;
}

/** What to do about `RelayState.foreignSlot`. Unlike dropping the slot, the switch cannot lose events. */
export function foreignSlotAdvice(quotedSchema: string): string {
  const command = suggestedCommand(['relay', 'switch', 'poll', '--reason', 'unused'], quotedSchema);
  return `The slot retains WAL while it has no reader. If that database no longer needs it, run \`${command} --url <URL of that database>\`. Add --config if the tables have other names. With "wal-only", start a reader there first.`;
}
