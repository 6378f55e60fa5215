import { type OutboxNames, relationsOf } from '../../core/database/table-names.js';
import { latestVersion, type SchemaComponent, type SchemaVersion } from '../../core/schema/schema-component.js';
import { type Obstacle, obstaclesOf, REPAIR_ADVICE } from '../recovery/obstacles.js';
import { type Check, type CheckResult, ok, problem, warning } from './finding.js';
import { namesInWords } from './in-words.js';

/** Not run at startup, where the schema guard makes the same check. */
export const outboxSchemaCheck: Check = {
  name: 'outbox tables',
  runsAtStartup: false,
  inspect: async ({ outbox, versionOf }) =>
    outbox && checkSchemaVersion(outbox.component, await versionOf(outbox.component)),
};

/** Not run at startup, where the schema guard makes the same check. */
export const inboxSchemaCheck: Check = {
  name: 'inbox tables',
  runsAtStartup: false,
  inspect: async ({ inbox, versionOf }) =>
    inbox && checkSchemaVersion(inbox.component, await versionOf(inbox.component)),
};

export function checkSchemaVersion(
  component: SchemaComponent,
  { version, compatibleFrom }: SchemaVersion,
): CheckResult {
  const known = latestVersion(component);
  const have = `the ${component.name} tables in schema ${component.schema} have version ${version}`;
  if (version === known) return ok(`${have}, which is what this library needs`);
  const migrate = 'Run `outbox migrate`, or the migrations of the DataSource.';
  if (version === 0) return problem(`the ${component.name} tables in schema ${component.schema} are missing`, migrate);
  if (version < known) return problem(`${have}, this library needs ${known}`, migrate);
  if (compatibleFrom > known) {
    return problem(`${have}, this library supports only up to ${known}`, 'Install the version that migrated them.');
  }
  return warning(
    `${have}; this library uses version ${known} and is compatible with them`,
    'Install the version that migrated them.',
  );
}

/** The library follows neither TypeORM's `schema` nor `search_path`, so applications separated that way share its tables. */
export const defaultSchemaCheck: Check = {
  name: 'default schema',
  runsAtStartup: true,
  async inspect({ database, outbox, inbox }) {
    const isOutboxDefault = outbox?.options?.usesDefaultSchema ?? outbox?.names.schema === '"public"';
    const modules = [
      ...(isOutboxDefault ? ['OutboxModule'] : []),
      ...(inbox?.usesDefaultSchema ? ['InboxModule'] : []),
    ];
    if (modules.length === 0) return undefined;
    const schema = await database.applicationSchema();
    if (schema === null || schema === 'public') return undefined;
    const names = modules.join(' and ');
    return warning(
      `the application uses schema "${schema}", but the tables of ${names} are in "public": another application in this database would share them, and could receive or suppress this one's events`,
      `Set schema: '${schema}' in ${names} and in the migrations. Existing tables are not moved: deliver pending events and copy the inbox's records first. To keep the tables where they are, set schema: 'public'.`,
    );
  },
};

/** The roles with which Supabase's Data API runs requests from browsers. */
const API_ROLES = ['anon', 'authenticated'];

/** Supabase grants every new table in `public` to these roles. Only a warning, because delivery works. */
export const apiRolesCheck: Check = {
  name: 'api roles',
  runsAtStartup: true,
  async inspect({ database, outbox, inbox }) {
    const relations = [...(outbox ? relationsOf(outbox.names) : []), ...(inbox?.relations ?? [])];
    const grants = await database.grants(relations, API_ROLES);
    if (grants.length === 0) return undefined;
    const exposed = distinct(grants.map(({ relation }) => relation));
    const roles = distinct(grants.map(({ role }) => `"${role}"`));
    const grantees = distinct(grants.map(({ grantee }) => grantee));
    const advice = [`As their owner, run \`revoke all on ${exposed.join(', ')} from ${grantees.join(', ')}\`.`];
    if (grantees.some((grantee) => !API_ROLES.includes(grantee))) {
      advice.push("First make sure that the application's role has grants of its own.");
    }
    const revocations = await database.defaultGrantRevocations(relations, API_ROLES);
    if (revocations.length > 0) {
      advice.push(
        `New partitions and tables get the same grants unless you also run \`${revocations.join('; ')}\`, which applies to the application's future tables too.`,
      );
    }
    return warning(
      `${roles.join(' and ')} can use ${exposed.length} of the library's tables, views and sequences: clients of a data API such as Supabase's may be able to read payloads and to forge or suppress events`,
      advice.join(' '),
    );
  },
};

function distinct(values: readonly string[]): string[] {
  return [...new Set(values)];
}

/** A missing index causes no error, only full table scans. */
export const indexesCheck: Check = {
  name: 'indexes',
  runsAtStartup: true,
  async inspect({ database, outbox, inbox }) {
    const wanted = [...(outbox === undefined ? [] : indexesOf(outbox.names)), ...(inbox?.indexes ?? [])];
    const states = await database.indexes(wanted);
    const missing = states.filter(({ isPresent }) => !isPresent).map(({ name }) => name);
    const broken = states.filter(({ isPresent, isUsable }) => isPresent && !isUsable).map(({ name }) => name);
    if (missing.length > 0) {
      return problem(
        `missing: ${namesInWords(missing)}`,
        'Create them again as `outbox sql` prints them, with `create index concurrently`.',
      );
    }
    if (broken.length > 0) {
      return problem(`not valid: ${namesInWords(broken)}`, 'Run `reindex index concurrently` on each.');
    }
    return ok(`all ${states.length} exist and are valid`);
  },
};

function indexesOf(names: OutboxNames): string[] {
  const delivery = [
    'event',
    'unordered',
    'lane',
    'holding',
    'dead',
    'archived',
    'ready',
    'key',
    'by_receiver',
    'waiting',
  ];
  const indexes = [names.index('event', 'created_at'), ...delivery.map((suffix) => names.index('delivery', suffix))];
  return indexes.map((index) => `${names.schema}.${index}`);
}

export const tableStateCheck: Check = {
  name: 'table state',
  runsAtStartup: true,
  async inspect({ outbox, inbox }) {
    const recoveries = [outbox?.recovery, inbox?.recovery].filter((recovery) => recovery !== undefined);
    if (recoveries.length === 0) return undefined;
    // The CLI may have the options of a dispatcher, but another role.
    const emitOnly = outbox?.options?.dispatcher.enabled === false ? outbox.recovery : undefined;
    const obstacles: Obstacle[] = [];
    for (const recovery of recoveries)
      obstacles.push(...obstaclesOf(await recovery.read(), recovery === emitOnly ? { dispatches: false } : {}));
    if (obstacles.length === 0) return ok('no row is hidden from this role, and no sequence is behind its rows');
    const found = obstacles.map((obstacle) => obstacle.found).join('; ');
    const advice = [...new Set(obstacles.map((obstacle) => obstacle.advice))].join(' ');
    return obstacles.some(({ status }) => status === 'down') ? problem(found, advice) : warning(found, advice);
  },
};

/** A sequence that was behind can have caught up since, and left newer events in front of older ones. */
export const queueOrderCheck: Check = {
  name: 'queue order',
  runsAtStartup: false,
  async inspect({ outbox }) {
    if (outbox === undefined) return undefined;
    const reused = await outbox.recovery.countReusedIds();
    if (reused > 0) return problem(`queued events have ids that the archive already has: ${reused}`, REPAIR_ADVICE);
    const count = await outbox.recovery.countOvertaking();
    if (count === 0) return ok('ordered events are queued in their order');
    return problem(`newer events are queued in front of older ones of their aggregate: ${count}`, REPAIR_ADVICE);
  },
};
