// The dependency table of CONTRIBUTING.md. Everything points one way: what a room may import, and nothing else.
// Each rule has a planted violation in test/architecture, because a guard that was never seen red proves nothing.

const subpaths = require('./libs/outbox/subpaths.json');

const SOURCE = '^libs/outbox/src/';

const ROOMS = {
  errors: [],
  runtime: ['errors'],
  transaction: ['errors'],
  event: ['errors', 'runtime'],
  telemetry: ['event', 'errors', 'runtime'],
  transports: ['event', 'errors', 'runtime'],
  config: ['transports', 'transaction', 'event', 'errors'],
  store: ['transaction', 'config', 'event', 'errors', 'runtime'],
  emit: ['store', 'transaction', 'config', 'telemetry', 'event', 'errors', 'runtime'],
  inbox: ['store', 'transaction', 'config', 'telemetry', 'event', 'errors', 'runtime'],
  dispatch: ['store', 'transports', 'config', 'telemetry', 'event', 'errors', 'runtime'],
  relay: ['store', 'config', 'event', 'errors', 'runtime'],
  ops: ['relay', 'inbox', 'store', 'config', 'telemetry', 'event', 'errors', 'runtime'],
  cqrs: ['emit', 'inbox', 'event', 'errors'],
  cli: ['ops', 'relay', 'inbox', 'store', 'config', 'event', 'errors', 'runtime'],
  testing: [
    'emit',
    'inbox',
    'dispatch',
    'store',
    'transports',
    'config',
    'transaction',
    'telemetry',
    'event',
    'errors',
    'runtime',
  ],
};

/** The library's own broker servers. They are subpaths, and share their connection code with the transport of their broker. */
const SERVERS = `${SOURCE}inbox/(nest/message-server|adapters/(jetstream|redis-streams|sqs))/`;

const roomRules = Object.entries(ROOMS).map(([room, mayImport]) => ({
  name: `room-${room}`,
  severity: 'error',
  comment: `${room}/ may import ${mayImport.join(', ') || 'no other room'}.`,
  from: { path: `${SOURCE}${room}/`, pathNot: SERVERS },
  to: { path: SOURCE, pathNot: `${SOURCE}(${[room, ...mayImport].join('|')})/` },
}));

/** The subjects of the store that a folder may import, in addition to `db`. `ops` and `cli` may import all of them. */
const STORE_SUBJECTS = {
  emit: ['erasure', 'event-log'],
  inbox: ['audit', 'erasure', 'inbox', 'migrations'],
  dispatch: ['audit', 'destinations', 'event-log', 'queue', 'scheduled', 'wake-up'],
  relay: ['audit', 'event-log', 'relay'],
  'store/audit': [],
  'store/backlog': ['queue', 'scheduled'],
  'store/db': [],
  'store/dead-letters': ['audit', 'queue'],
  'store/destinations': ['audit', 'erasure', 'queue'],
  'store/erasure': ['audit', 'event-log', 'recovery'],
  'store/event-log': ['queue'],
  'store/inbox': ['audit', 'erasure', 'migrations', 'recovery', 'retention'],
  'store/inspection': ['destinations', 'migrations', 'partitions', 'relay', 'scheduled'],
  'store/migrations': ['wake-up'],
  'store/partitions': ['migrations'],
  'store/queue': [],
  'store/recovery': [],
  'store/relay': ['audit', 'event-log', 'queue'],
  'store/replay': ['audit', 'queue'],
  'store/retention': ['partitions'],
  'store/scheduled': ['event-log'],
  'store/search': ['audit', 'dead-letters', 'queue', 'scheduled'],
  'store/testing': ['scheduled'],
  'store/wake-up': [],
};

const subjectRules = Object.entries(STORE_SUBJECTS).map(([folder, subjects]) => ({
  name: `subjects-of-${folder}`,
  severity: 'error',
  comment: `Of the store, ${folder}/ may import ${['db', ...subjects].join(', ')}.`,
  from: { path: `${SOURCE}${folder}/` },
  to: {
    path: `${SOURCE}store/[^/]+/`,
    pathNot: [`${SOURCE}${folder}/`, `${SOURCE}store/(${['db', ...subjects].join('|')})/`],
  },
}));

/** The layers of inbox/, and the layers that each may import. */
const INBOX_LAYERS = {
  formats: [],
  sources: ['formats'],
  core: ['sources', 'formats'],
  nest: ['core', 'sources', 'formats'],
};

const inboxRules = [
  ...Object.entries(INBOX_LAYERS).map(([layer, mayImport]) => ({
    name: `inbox-layer-${layer}`,
    severity: 'error',
    comment: `Of the inbox, ${layer}/ may import ${mayImport.join(', ') || 'nothing else'}.`,
    from: { path: `${SOURCE}inbox/${layer}/` },
    to: { path: `${SOURCE}inbox/`, pathNot: `${SOURCE}inbox/(${[layer, ...mayImport].join('|')})/` },
  })),
  {
    name: 'inbox-adapters-are-independent',
    severity: 'error',
    comment: 'An adapter may import the layers, but no other adapter.',
    from: { path: `${SOURCE}inbox/adapters/([^/]+)/` },
    to: { path: `${SOURCE}inbox/`, pathNot: `${SOURCE}inbox/(adapters/$1|${Object.keys(INBOX_LAYERS).join('|')})/` },
  },
  {
    name: 'inbox-known-layers-only',
    severity: 'error',
    comment: 'A new folder below inbox/ is a layer or an adapter.',
    from: {
      path: `${SOURCE}inbox/[^/]+/`,
      pathNot: `${SOURCE}inbox/(adapters|${Object.keys(INBOX_LAYERS).join('|')})/`,
    },
    to: {},
  },
];

const REPLICATION_CLIENT = 'pg-logical-replication';

const onlyIn = (name, folders, client) => ({
  name,
  severity: 'error',
  comment: `${client} is imported by ${folders.join(' and ')} only: who does without that must not need it.`,
  from: { path: SOURCE, pathNot: folders.map((folder) => `${SOURCE}${folder}/`) },
  to: { path: `(^|node_modules/)(${client})(/|$)` },
});

const foldersOf = (name) => [subpaths[name], subpaths[`${name}/server`]].filter(Boolean).map(({ folder }) => folder);

const clientRules = [
  ...Object.entries(subpaths).flatMap(([name, { clients }]) =>
    clients === undefined ? [] : onlyIn(`client-only-in-${name}`, foldersOf(name), clients.join('|')),
  ),
  onlyIn('optional-client-only-in-store-relay', ['store/relay'], REPLICATION_CLIENT),
];

module.exports = {
  forbidden: [
    ...roomRules,
    ...subjectRules,
    ...inboxRules,
    ...clientRules,
    {
      name: 'room-inbox-servers',
      severity: 'error',
      comment: 'A broker server may import transports, event, errors and runtime.',
      from: { path: SERVERS },
      to: { path: SOURCE, pathNot: `${SOURCE}(inbox|transports|event|errors|runtime)/` },
    },
    {
      name: 'root-entry-loads-no-server',
      severity: 'error',
      comment: 'The servers need @nestjs/microservices, which is optional.',
      from: { path: `${SOURCE}[^/]+[.]ts$` },
      to: { path: SERVERS, reachable: true },
    },
    {
      name: 'inbox-never-reaches-the-relay',
      severity: 'error',
      comment: 'The inbox does not depend on the WAL reader, not even through another subject.',
      from: { path: `${SOURCE}inbox/` },
      to: { path: `${SOURCE}store/relay/`, reachable: true },
    },
    {
      name: 'emit-and-dispatch-never-reach-the-relay',
      severity: 'error',
      comment: 'They know only the EventRelay interface of store/event-log. The module supplies its implementation.',
      from: { path: `${SOURCE}(emit|dispatch|store/event-log)/` },
      to: { path: `${SOURCE}(store/)?relay/`, reachable: true },
    },
    {
      name: 'known-rooms-only',
      severity: 'error',
      comment: 'A new folder below src/ is a new room: give it a line in the table.',
      from: { path: `${SOURCE}[^/]+/`, pathNot: `${SOURCE}(${Object.keys(ROOMS).join('|')})/` },
      to: {},
    },
    {
      name: 'no-circular',
      severity: 'error',
      comment: 'Two files that need each other are one file, or a third one is missing.',
      from: {},
      to: { circular: true },
    },
    {
      name: 'no-deep-import-of-another-room',
      severity: 'error',
      comment:
        'A room is what its index.ts exports (a transport or a subject of the store: what its own index.ts exports).',
      from: { path: `${SOURCE}([^/]+)`, pathNot: SERVERS },
      to: {
        path: `${SOURCE}[^/]+/`,
        pathNot: [`${SOURCE}$1/`, `${SOURCE}[^/]+/index[.]ts$`, `${SOURCE}(transports|store)/[^/]+/index[.]ts$`],
      },
    },
    {
      name: 'root-entry-imports-no-transport-folder',
      severity: 'error',
      comment: 'The root entry loads no transport, not even by a detour: each is a subpath of its own.',
      from: { path: `${SOURCE}[^/]+[.]ts$` },
      to: { path: `${SOURCE}transports/[^/]+/`, reachable: true },
    },
    {
      name: 'root-entry-loads-no-argument-parser',
      severity: 'error',
      comment:
        'An application does not load the command line: of cli/ the root entry knows the shape of the configuration file.',
      from: { path: `${SOURCE}[^/]+[.]ts$` },
      to: { path: '(^|node_modules/)commander(/|$)', reachable: true },
    },
    {
      name: 'root-entry-imports-no-dashboard',
      severity: 'error',
      comment: 'Who does not mount the page does not load it: it is a subpath of its own.',
      from: { path: `${SOURCE}[^/]+[.]ts$` },
      to: { path: `${SOURCE}ops/dashboard/`, reachable: true },
    },
    {
      name: 'only-declared-packages',
      severity: 'error',
      comment: 'What the library imports stands in libs/outbox/package.json, as a dependency or a peer.',
      from: { path: SOURCE },
      // An optional peer is also found in `peerDependenciesMeta`, which the cruiser takes for no declaration at all.
      to: { dependencyTypes: ['npm-no-pkg', 'npm-unknown', 'npm-dev', 'unknown'], dependencyTypesNot: ['npm-peer'] },
    },
  ],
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
