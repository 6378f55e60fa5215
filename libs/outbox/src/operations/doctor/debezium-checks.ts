import { dropSlotAdvice } from '../../wal/control/slot-identity.sql.js';
import { ExaminedDebezium } from './examined.js';
import { type Check, CheckResult, ok, problem, warning } from './finding.js';
import { bytesInWords, durationInWords, namesInWords } from './in-words.js';
import type { PublicationState } from './replication-inspection.js';

/** The columns that Debezium's Event Router reads by default. */
const ROUTED_COLUMNS: readonly string[] = ['id', 'aggregatetype', 'aggregateid', 'payload'];

/** A connector that keeps up retains less WAL than this. */
const LARGE_BYTES = 1024 ** 3;

const FILTER_ADVICE =
  'To keep private events, such as those of listeners, out of Kafka, add a row filter in the same transaction. See "Set up" in docs/guides/debezium.md.';

const SNAPSHOT_ADVICE =
  'follow "Recovering with a snapshot" in docs/guides/debezium.md. A plain snapshot ignores the publication, and also sends private events.';

/** The checks that run only with `outbox doctor --debezium`. */
export const DEBEZIUM_CHECKS: readonly Check[] = Object.entries({
  'debezium server': checkServer,
  'debezium publication': checkPublication,
  'debezium filter': checkFilter,
  'debezium operations': checkOperations,
  'debezium identity': checkIdentity,
  'debezium slot': checkSlot,
  'debezium growth': checkGrowth,
  'debezium failover': checkFailover,
  'debezium role': checkRole,
}).map(([name, check]) => ({
  name,
  runsAtStartup: false,
  inspect: ({ debezium, outbox }) => debezium && outbox && check(debezium, outbox.names.event),
}));

/** Checks the server's replication settings. Changing them needs a restart, so check before moving to Debezium. */
async function checkServer(debezium: ExaminedDebezium): Promise<CheckResult> {
  const { walLevel, slotsAllowed, slotsUsed, sendersAllowed, sendersUsed } = await debezium.replication.settings();
  const slot = await debezium.replication.slot(debezium.slot);
  // The connector tests the setting itself, also where PostgreSQL could decode without it.
  if (walLevel !== 'logical') {
    return problem(
      `"wal_level" is ${walLevel}, and Debezium starts only if it is logical`,
      'Set "wal_level" to logical and restart the server. On a managed server, use the provider\'s setting for logical replication.',
    );
  }
  if (slot === undefined && slotsUsed >= slotsAllowed) {
    return problem(
      `all ${slotsAllowed} replication slots of the server are taken`,
      'Raise "max_replication_slots" and restart the server, or drop an unused slot (see pg_replication_slots). Another database or a standby may still need an inactive slot.',
    );
  }
  if (slot?.isActive !== true && sendersUsed >= sendersAllowed) {
    return problem(
      `all ${sendersAllowed} WAL senders of the server are taken`,
      'Raise "max_wal_senders" and restart the server, or terminate an unused sender (see pg_stat_replication). That view also lists the senders of other databases and of standbys.',
    );
  }
  return ok(
    `"wal_level" is logical; ${slotsUsed} of ${slotsAllowed} replication slots and ${sendersUsed} of ${sendersAllowed} WAL senders are taken`,
  );
}

/** PostgreSQL silently omits from the stream what the publication does not include. */
async function checkPublication(debezium: ExaminedDebezium, log: string): Promise<CheckResult> {
  const { replication, publication: name } = debezium;
  const table = await replication.table(log);
  const publication = await replication.publication(name, log);
  const isPartitioned = table?.isPartitioned === true;
  if (publication === undefined) {
    const root = isPartitioned ? ', publish_via_partition_root = true' : '';
    const olderSlot = (await replication.slot(debezium.slot))?.isOfThisDatabase
      ? ' The existing slot cannot stream what was written without the publication: PostgreSQL 18 skips it, and earlier versions fail until the slot is recreated.'
      : '';
    return problem(
      `there is no publication "${name}" in this database`,
      `As ${table?.owner}, the owner of the event log, run \`create publication "${name}" for table ${log} with (publish = 'insert'${root})\`. ${FILTER_ADVICE}${olderSlot}`,
    );
  }
  const scope = publication.hasOtherTables
    ? ' This also applies to the other tables of the publication, so check their consumers first.'
    : '';
  const filter = publication.rowFilter === undefined ? '' : ` where (${publication.rowFilter})`;
  const addLog = `\`alter publication "${name}" add table ${log}${filter}\`.${filter === '' ? ` ${FILTER_ADVICE}` : ''}`;
  if (!publication.hasTable && !publication.hasPartitions) {
    return problem(`the publication "${name}" does not include the event log`, addLog);
  }
  if (isPartitioned && !publication.isViaRoot) {
    return problem(
      `the publication "${name}" publishes each partition of the event log under the partition's name`,
      `\`alter publication "${name}" set (publish_via_partition_root = true)\`, and "publish.via.partition.root" in the connector.${scope}`,
    );
  }
  if (!publication.hasTable) {
    return problem(
      `the publication "${name}" includes partitions, but not the event log: future partitions will not be published`,
      addLog,
    );
  }
  if (!publication.hasInserts) {
    const operations = ['insert', ...(publication.hasOtherTables ? otherOperationsOf(publication) : [])];
    return problem(
      `the publication "${name}" does not publish inserts, so it contains no events`,
      `\`alter publication "${name}" set (publish = '${operations.join(', ')}')\`.${scope}`,
    );
  }
  const missing = ROUTED_COLUMNS.filter((column) => publication.leftOut.includes(column));
  if (missing.length > 0) {
    return problem(
      `the publication "${name}" leaves out columns that the router reads: ${namesInWords(missing)}`,
      `Run \`begin; alter publication "${name}" drop table ${log}; alter publication "${name}" add table ${log}${filter}; commit\`, which publishes all columns.`,
    );
  }
  return ok(`"${name}" publishes inserts into the event log`);
}

/** Only the publication keeps an event that is marked as private out of Kafka. */
async function checkFilter(debezium: ExaminedDebezium, log: string): Promise<CheckResult | undefined> {
  const publication = await debezium.replication.publication(debezium.publication, log);
  if (!publication?.hasTable) return undefined;
  const { rowFilter } = publication;
  const found = `the publication has ${rowFilter === undefined ? 'all events' : `only the events for which ${rowFilter}`}`;
  if (rowFilter?.includes('is_private')) return ok(found);
  return warning(
    `${found}, even if no route has "debezium: true" for them`,
    'Follow "An existing publication" in docs/guides/upgrading.md.',
  );
}

function otherOperationsOf({ hasUpdates, hasDeletes, hasTruncates }: PublicationState): string[] {
  return [hasUpdates && 'update', hasDeletes && 'delete', hasTruncates && 'truncate'].filter(
    (operation) => operation !== false,
  );
}

/** Debezium's Event Router drops all but inserts, so publishing retention's deletes only adds traffic. */
async function checkOperations(debezium: ExaminedDebezium, log: string): Promise<CheckResult | undefined> {
  const publication = await debezium.replication.publication(debezium.publication, log);
  if (publication === undefined) return undefined;
  const others = otherOperationsOf(publication).map((operation) => `${operation}s`);
  if (others.length === 0) return ok('only inserts are published');
  return warning(
    `${others.join(', ')} are published too, and dropped by the router: each event that retention deletes causes extra replication traffic`,
    publication.hasOtherTables
      ? 'The publication includes other tables. Set its "publish" option to insert only if no consumer needs their other changes.'
      : `\`alter publication "${debezium.publication}" set (publish = 'insert')\`.`,
  );
}

/** The replica identity determines what is written to the WAL when retention deletes an event. */
async function checkIdentity(debezium: ExaminedDebezium, log: string): Promise<CheckResult | undefined> {
  const { replication, publication: name } = debezium;
  const table = await replication.table(log);
  const publication = await replication.publication(name, log);
  if (table === undefined || publication === undefined) return undefined;
  if (table.withoutIdentity.length > 0 && publication.hasDeletes) {
    return problem(
      `${namesInWords(table.withoutIdentity)}: no replica identity is set and deletes are published, so retention fails`,
      'Run `alter table … replica identity default` for each, and restore its primary key if that is missing.',
    );
  }
  if (table.withFullIdentity.length > 0) {
    return warning(
      `${namesInWords(table.withFullIdentity)}: replica identity full, so retention writes every event to the WAL again`,
      '`alter table … replica identity default`: an event is never updated, and its id is enough for a delete.',
    );
  }
  return ok('the replica identity is the event id');
}

/** Debezium streams only the events that are committed while its slot exists. */
async function checkSlot(debezium: ExaminedDebezium): Promise<CheckResult> {
  const { slot: name } = debezium;
  const slot = await debezium.replication.slot(name);
  const create = `select pg_create_logical_replication_slot('${name}', 'pgoutput')`;
  if (slot === undefined) {
    return problem(
      `there is no slot "${name}": events committed before it is created are not streamed to Debezium`,
      `Before dispatching stops: \`${create}\`.`,
    );
  }
  if (slot.database !== undefined && !slot.isOfThisDatabase) {
    return problem(
      `the slot "${name}" belongs to the database ${slot.database}`,
      'Slot names are unique per server: choose another ("slot.name").',
    );
  }
  if (slot.plugin !== 'pgoutput') {
    return problem(
      `the slot "${name}" is ${slot.plugin === undefined ? 'a physical one' : `read with ${slot.plugin}`}, not with pgoutput`,
      'Choose another slot ("slot.name"). A standby or another program may need this one.',
    );
  }
  if (slot.walStatus === 'lost' || slot.invalidated !== undefined) {
    return problem(
      `the slot "${name}" is lost (${slot.invalidated ?? 'reason unknown'}): events committed since its reader stopped cannot be streamed`,
      `Stop the connector, run \`${dropSlotAdvice(name)}\` and \`${create}\` in this database, and ${SNAPSHOT_ADVICE}`,
    );
  }
  if (slot.isTemporary) {
    return problem(`the slot "${name}" is temporary`, `Replace it with a permanent slot.`);
  }
  if (!slot.isActive) {
    const since = slot.inactiveMs === undefined ? '' : ` (inactive for ${durationInWords(slot.inactiveMs)})`;
    return warning(
      `the slot "${name}" has no reader${since}; ${bytesInWords(slot.behindBytes ?? 0)} of WAL are unread`,
      'Start the connector. If it is no longer needed, drop the slot, which otherwise retains WAL until the disk is full.',
    );
  }
  return ok(`"${name}" is active; its reader is ${bytesInWords(slot.behindBytes ?? 0)} of WAL behind`);
}

/** A slot retains WAL for a slow or stopped connector until the disk is full, or until the slot's limit invalidates it. */
async function checkGrowth(debezium: ExaminedDebezium): Promise<CheckResult | undefined> {
  const slot = await debezium.replication.slot(debezium.slot);
  if (slot?.keptBytes === undefined || !slot.isOfThisDatabase) return undefined;
  const { slotLimitMb } = await debezium.replication.settings();
  const kept = `${bytesInWords(slot.keptBytes)} of WAL are kept for the slot "${debezium.slot}"`;
  const limit = slotLimitMb === undefined ? 'without a limit' : `of ${bytesInWords(slotLimitMb * 1024 ** 2)} at most`;
  if (slot.walStatus === 'unreserved') {
    return problem(
      `${kept}, ${limit}: the next checkpoint may remove unread WAL`,
      'Start the connector or make it faster now, or raise "max_slot_wal_keep_size".',
    );
  }
  if (slot.walStatus === 'extended' || slot.keptBytes > LARGE_BYTES) {
    return warning(
      `${kept}, ${limit}`,
      'Check whether the connector keeps up. If this database is idle while others on the server are busy, enable heartbeats.',
    );
  }
  return ok(`${kept}, ${limit}`);
}

/** A promoted standby has the slot only if it was synchronized. Without it, Debezium skips the unread events. */
async function checkFailover(debezium: ExaminedDebezium): Promise<CheckResult | undefined> {
  const slot = await debezium.replication.slot(debezium.slot);
  const { physicalSlots } = await debezium.replication.settings();
  if (!slot?.isOfThisDatabase || physicalSlots === 0) return undefined;
  if (slot.isKeptInFailover === true) return ok('standbys that synchronize slots keep a copy of the slot');
  return warning(
    `there are standbys, and the slot "${debezium.slot}" is not copied to them: a failover would skip events`,
    slot.isKeptInFailover === undefined
      ? `Slot synchronization requires PostgreSQL 17. After a failover on an older version, ${SNAPSHOT_ADVICE}`
      : `Stop the connector, and run \`ALTER_REPLICATION_SLOT "${debezium.slot}" (FAILOVER true)\` on a connection with replication=database; recreating the slot would lose its unread events. Then set "slot.failover" in the connector, and "sync_replication_slots" on the standbys.`,
  );
}

async function checkRole(debezium: ExaminedDebezium, log: string): Promise<CheckResult> {
  const role = await debezium.replication.role(debezium.role, log);
  if (role === undefined) {
    return problem(
      `there is no role "${debezium.role}"`,
      `\`create role "${debezium.role}" login replication password …\`.`,
    );
  }
  if (!role.mayReplicate && debezium.role === undefined) {
    return warning(
      `the current role, "${role.name}", lacks the replication privilege; the connector's role is unknown`,
      'Specify it with --debezium-role.',
    );
  }
  if (!role.mayReplicate) {
    return problem(
      `the role "${role.name}" lacks the replication privilege`,
      `\`alter role "${role.name}" replication\`.`,
    );
  }
  if (!role.mayLogIn) return problem(`the role "${role.name}" cannot log in`, `\`alter role "${role.name}" login\`.`);
  if (!role.mayRead) {
    return warning(
      `the role "${role.name}" cannot read the event log: it can stream changes, but cannot take a snapshot`,
      `\`grant select on ${log} to "${role.name}"\`, and usage on its schema.`,
    );
  }
  return ok(`"${role.name}" may log in, replicate and read the event log`);
}
