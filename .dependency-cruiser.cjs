// The import rules that CONTRIBUTING.md describes. test/architecture plants a violation of each.

const { peerDependenciesMeta } = require('./libs/outbox/package.json');
const subpaths = require('./libs/outbox/subpaths.json');

const SOURCE = '^libs/outbox/src/';
const ROOT_FILES = `${SOURCE}[^/]+[.]ts$`;

/** The top-level folders, and the others that each may import. */
const PARTS = {
  core: [],
  formats: ['core'],
  http: ['core', 'formats'],
  brokers: ['core', 'formats'],
  wal: ['core'],
  cqrs: ['core'],
  operations: ['core', 'formats', 'brokers', 'wal'],
  dashboard: ['core', 'operations', 'wal'],
  cli: ['core', 'brokers', 'operations', 'wal', 'webhooks/endpoint-migration.ts', 'webhooks/tables.sql.ts'],
  // Only public entry points, as for any other user of the library, and a few checks that it shares with the core.
  webhooks: [
    'index.ts',
    'http/transport/index.ts',
    'core/listeners/transport/index.ts',
    'core/database/hidden-endpoints.ts',
    'core/database/sql-state.ts',
    'core/event/excluded-properties.ts',
    'core/event/handlers.ts',
    'core/schema/api-roles.sql.ts',
    'core/schema/api-roles.ts',
    'core/schema/lock-tables.ts',
    'core/schema/named-schema.ts',
    'core/schema/sampling.sql.ts',
    'core/support/options.ts',
  ],
  testing: ['core', 'formats', 'http', 'operations'],
};

/** The relay's command and its `doctor` checks extend cli/ and operations/, so they may import those. */
const WAL_EXTENSIONS = `${SOURCE}wal/(cli|checks)/`;

const FOUNDATION = ['support', 'event', 'transaction', 'config', 'database', 'telemetry', 'manual-changes'];

/** The folders of core/, and the others that each may import. */
const CORE = {
  support: [],
  event: ['support'],
  transaction: ['support'],
  transport: ['support', 'event'],
  telemetry: ['support', 'event'],
  'manual-changes': ['support', 'event'],
  config: ['support', 'event', 'transaction', 'transport'],
  database: ['support', 'transaction', 'config'],
  schema: ['support', 'transaction', 'config', 'database'],
  emit: FOUNDATION,
  scheduled: [...FOUNDATION, 'emit'],
  dispatch: [...FOUNDATION.filter((folder) => folder !== 'transaction'), 'transport', 'emit', 'scheduled'],
  inbox: [...FOUNDATION, 'schema'],
  listeners: [...FOUNDATION, 'transport', 'inbox'],
};

/** One rule for each folder of `table`, and one that rejects a folder which the table does not list. */
function folderRules(parent, table) {
  const base = `${SOURCE}${parent}`;
  return [
    ...Object.entries(table).map(([folder, allowed]) => ({
      name: `imports-of-${parent}${folder}`,
      comment: `${parent}${folder}/ may import ${allowed.join(', ') || 'nothing beside it'}.`,
      from: { path: `${base}${folder}/`, pathNot: WAL_EXTENSIONS },
      to: { path: base, pathNot: `${base}(${[folder, ...allowed].join('|')})(/|$)` },
    })),
    {
      name: `known-folders-in-src/${parent}`,
      comment: 'Add a new folder to its table.',
      from: { path: `${base}[^/]+/`, pathNot: `${base}(${Object.keys(table).join('|')})/` },
      to: {},
    },
  ];
}

const clientRule = (name, folder, client) => ({
  name: `client-only-in-${name}`,
  comment: `${client} is optional, so only ${folder}/ may import it.`,
  from: { path: SOURCE, pathNot: `${SOURCE}${folder}/` },
  to: { path: `(^|node_modules/)(${client})(/|$)` },
});

const clients = Object.values(subpaths).flatMap(({ clients = [] }) => clients);
/** Without the in-process transport, which OutboxModule creates for listeners. */
const subpathFolders = Object.entries(subpaths).flatMap(([name, { folder }]) => (name === 'in-process' ? [] : folder));

const rules = [
  ...folderRules('', PARTS),
  ...folderRules('core/', CORE),
  ...Object.entries(subpaths).flatMap(([name, { folder, clients }]) =>
    clients === undefined ? [] : clientRule(name, folder, clients.join('|')),
  ),
  clientRule('wal', 'wal', 'pg-logical-replication'),
  {
    name: 'brokers-are-independent',
    comment: 'A broker may import brokers/shared, but no other. BullMQ runs on Redis, and a ClientProxy on any broker.',
    from: { path: `${SOURCE}brokers/([^/]+)/`, pathNot: `${SOURCE}brokers/(bullmq|client-proxy)/` },
    to: { path: `${SOURCE}brokers/`, pathNot: `${SOURCE}brokers/($1|shared)/` },
  },
  {
    name: 'transports-know-no-tables',
    comment: 'A transport gets events and returns outcomes.',
    from: { path: `${SOURCE}(http/transport/|brokers/shared/sending/|brokers/(?!shared/)[^/]+/[^/]+$)` },
    to: { path: `${SOURCE}core/`, pathNot: `${SOURCE}core/(support|event|transport)/` },
  },
  {
    name: 'dispatch-store-is-below-dispatch',
    comment: "The dispatcher's store runs statements, and knows nothing of the code that calls it.",
    from: { path: `${SOURCE}core/dispatch/store/` },
    to: { path: `${SOURCE}core/dispatch/`, pathNot: `${SOURCE}core/dispatch/store/` },
  },
  {
    name: 'root-entry-loads-no-subpath',
    comment: 'An application loads a transport, a broker server or the dashboard only by importing its subpath.',
    from: { path: ROOT_FILES },
    to: { path: `${SOURCE}(${subpathFolders.join('|')}|brokers/shared/message-server)/[^/]+$`, reachable: true },
  },
  {
    name: 'root-entry-loads-no-client',
    comment: 'The root entry needs neither an optional client nor the argument parser of the CLI.',
    from: { path: ROOT_FILES },
    to: { path: `(^|node_modules/)(commander|diff|${clients.join('|')})(/|$)`, reachable: true },
  },
  {
    name: 'no-circular',
    comment: 'Merge the two files, or move what both need into a third.',
    from: {},
    to: { circular: true },
  },
  {
    name: 'only-declared-packages',
    comment: 'Declare the package in libs/outbox/package.json, as a dependency or a peer.',
    from: { path: SOURCE },
    // An optional peer is only in `peerDependenciesMeta`, which dependency-cruiser does not count as a declaration.
    to: {
      dependencyTypes: ['npm-no-pkg', 'npm-unknown', 'npm-dev', 'unknown'],
      dependencyTypesNot: ['npm-peer'],
      pathNot: `(^|node_modules/)(${Object.keys(peerDependenciesMeta).join('|')})(/|$)`,
    },
  },
];

module.exports = {
  forbidden: rules.map((rule) => ({ ...rule, severity: 'error' })),
  options: {
    doNotFollow: { path: 'node_modules' },
    // Type imports count: the declarations of the root entry must not need an optional package either.
    tsPreCompilationDeps: true,
    enhancedResolveOptions: {
      exportsFields: ['exports'],
      conditionNames: ['import', 'node', 'default', 'types'],
      mainFields: ['module', 'main', 'types'],
    },
  },
};
