# Tests of version 0.3.0 that are expected to fail. See docs/contributing/releasing.md.
# The kinds and reasons are model-labelled.

- kind: corrected
  reason: >-
    A valid Date was refused for z.date(), both at the emit and in events that 0.2.0 had queued.
  tests:
    - file: test/core/event/standard-schema.spec.ts
      test: a schema at the emit > names the fix for z.date(), which rejects its own JSON
      failure: instead of rejecting

- kind: corrected
  reason: >-
    A 5xx other than 503 with Retry-After spent no attempt, so a call that may have had an effect was repeated for seven days.
  tests:
    - file: test/http/transport/http-transport.spec.ts
      test: "HttpTransport > Retry-After > status 500 with a value in seconds defers the endpoint for exactly that long"
      failure: "to deeply equal { kind: 'defer', …(3) }"
    - file: test/http/transport/http-transport.spec.ts
      test: "HttpTransport > Retry-After > status 502 with a value in seconds defers the endpoint for exactly that long"
      failure: "to deeply equal { kind: 'defer', …(3) }"
    - file: test/http/transport/http-transport.spec.ts
      test: "HttpTransport > Retry-After > status 504 with a value in seconds defers the endpoint for exactly that long"
      failure: "to deeply equal { kind: 'defer', …(3) }"

- kind: internal
  reason: >-
    The command that `outbox status` suggests repeats the connection flags, so that it runs as printed.
  tests:
    - file: test/operations/health/health-of-failing-receivers.spec.ts
      test: "failing endpoints and hosts > make their destination degraded, and the health reason names the three that have been failing longest"
      failure: "to contain 'shipping: 4 endpoints or hosts are fa…'"

- kind: internal
  reason: >-
    These tests compare the code that `outbox init` writes into a new application, which is now the short setup.
  tests:
    - file: test/cli/init-production.spec.ts
      test: "outbox init with options > suggests --retention, and writes the retention options only with that flag"
      failure: "to match /retention: \\{\\},[\\s\\S]*retention: \\{ …/"
    - file: test/cli/init-production.spec.ts
      test: "outbox init with options > sets currentManager for nestjs-cls, in code that compiles"
      failure: "to have a length of 2 but got 1"
    - file: test/cli/init-production.spec.ts
      test: "outbox init with a separate DataSource for the CLI > edits both DataSources, so that TypeORM runs and reverts the migrations"
      failure: "to contain '...outboxMigrations()'"
    - file: test/cli/init-production.spec.ts
      test: 'outbox init with a separate DataSource for the CLI > prints a manual step for a "migrations" list that it cannot edit, and still edits the other DataSource'
      failure: "to match object { code: 1, out: StringMatching{…} }"
    - file: test/cli/init-production.spec.ts
      test: "outbox init with a separate DataSource for the CLI > finds the DataSource file that an npm script names, even if it inherits its options"
      failure: "to contain '...outboxMigrations()'"
    - file: test/cli/init.spec.ts
      test: "outbox init > writes modules, migrations and an example in a Nest 12 application, and nothing on a second run"
      failure: "to be 'import { Module } from \\'@nestjs/comm…' // Object.is equality"
    - file: test/cli/init.spec.ts
      test: "outbox init > writes imports without extensions in a Nest 11 CommonJS application"
      failure: "to be 'import { Module } from \\'@nestjs/comm…' // Object.is equality"
    - file: test/cli/init.spec.ts
      test: "outbox init > previews its changes, and writes nothing without confirmation"
      failure: "to contain '\\n+     InboxModule.forRoot({ globalE…'"
    - file: test/cli/init.spec.ts
      test: "outbox init > preserves existing code with a list on one line"
      failure: "to match /\\n {4}\\/\\* ours \\*\\/ Order…/\\* ours \\*\\"
    - file: test/cli/init.spec.ts
      test: "outbox init > preserves existing code with a comment after the last entry"
      failure: "to match /\\), \\/\\/ the database\\n {4}InboxModu…/\\"
    - file: test/cli/init.spec.ts
      test: "outbox init > preserves existing code with a last entry without a comma"
      failure: "to match /OrdersModule, \\/\\/ ours\\n {4}InboxMo…/\\"
    - file: test/cli/init.spec.ts
      test: "outbox init > preserves existing code with no imports at all"
      failure: "to match /imports: \\[\\n {4}InboxModule/"
    - file: test/cli/init.spec.ts
      test: "outbox init > follows the style of the file: tabs, double quotes, no semicolons, CRLF"
      failure: 'to contain ''import { InProcessTransport } from "n…'''
    - file: test/cli/init.spec.ts
      test: "outbox init > registers the migrations next to the existing ones, for the application and for the command line"
      failure: "to match /migrations: \\[\\n {2}'src\\/…/migrations\\"
    - file: test/cli/init.spec.ts
      test: "outbox init > registers the migrations in the options of a factory"
      failure: "to match /migrations: \\[\\.\\.\\.inboxMigrations\\(…/"
    - file: test/cli/init.spec.ts
      test: "outbox init > registers the migrations in another file"
      failure: "to match /^import \\{ inboxMigrations, outboxMig…/"
    - file: test/cli/init.spec.ts
      test: "outbox init > recognizes a DataSource whose type is computed: TypeOrmModule.forRoot({ type: process.env.DB_TYPE as 'postgres' })"
      failure: "to contain '...outboxMigrations()'"
    - file: test/cli/init.spec.ts
      test: "outbox init > recognizes a DataSource whose type is computed: new DataSource({ type: process.env.DB_TYPE, url } as DataSourceOptions)"
      failure: "to contain '...outboxMigrations()'"
    - file: test/cli/init.spec.ts
      test: "outbox init > recognizes a DataSource whose type is computed: TypeOrmModule.forRootAsync({ useFactory: (config) => ({ type: config.get('db.type'), host }) })"
      failure: "to contain '...outboxMigrations()'"
    - file: test/cli/init.spec.ts
      test: "outbox init > recognizes a DataSource whose type is computed: class { createTypeOrmOptions(): TypeOrmModuleOptions { return { type, url }; } }"
      failure: "to contain '...outboxMigrations()'"
    - file: test/cli/init.spec.ts
      test: "outbox init > recognizes a DataSource whose type is computed: { 'type': env.DB_TYPE ?? 'postgres', entities: [] }"
      failure: "to contain '...outboxMigrations()'"
    - file: test/cli/init.spec.ts
      test: "outbox init > recognizes a DataSource whose type is computed: { type: env.DB_TYPE, url } satisfies DataSourceOptions"
      failure: "to contain '...outboxMigrations()'"
    - file: test/cli/init.spec.ts
      test: "outbox init > prints manual steps and writes nothing for an application with imports that are defined elsewhere"
      failure: "to contain '...outboxMigrations()'"
    - file: test/cli/init.spec.ts
      test: "outbox init > prints manual steps and writes nothing for an application with options that are defined elsewhere"
      failure: "to contain '...outboxMigrations()'"
    - file: test/cli/init.spec.ts
      test: "outbox init > prints manual steps and writes nothing for an application with a syntax error"
      failure: "to contain '...outboxMigrations()'"
    - file: test/cli/init.spec.ts
      test: "outbox init > prints manual steps and writes nothing for an application with no module"
      failure: "to contain '...outboxMigrations()'"
    - file: test/cli/init.spec.ts
      test: "outbox init > prints manual steps and writes nothing for an application with two modules"
      failure: "to contain '...outboxMigrations()'"
    - file: test/cli/init.spec.ts
      test: "outbox init > prints manual steps and writes nothing for an application with no PostgreSQL"
      failure: "to contain '...outboxMigrations()'"
    - file: test/cli/init.spec.ts
      test: "outbox init > prints manual steps and writes nothing for an application with two databases"
      failure: "to contain '...outboxMigrations()'"
    - file: test/cli/init.spec.ts
      test: "outbox init > prints manual steps and writes nothing for an application with a named database"
      failure: "to contain '...outboxMigrations()'"
    - file: test/cli/init.spec.ts
      test: "outbox init > prints manual steps and writes nothing for an application with a conflicting name"
      failure: "to contain '...outboxMigrations()'"

- kind: internal
  reason: >-
    The test expects a complete list of metrics, and one has been added.
  tests:
    - file: test/core/telemetry/files-for-operations.spec.ts
      test: the alert rules, dashboard and metrics page, checked against the running sample applications > the documentation lists exactly the exported metrics, with kind, unit and attributes
      failure: outbox_sender_fault

- kind: corrected
  reason: >-
    A failed test message disabled its endpoint, and these tests use one to cause a disabling.
  tests:
    - file: test/webhooks/context.spec.ts
      test: the notice of a disabling has the context headers of the message that failed
      failure: expected [] to deeply equal
    - file: test/webhooks/crashes.spec.ts
      test: one notice is emitted if the dispatcher is killed between disabling an endpoint and the notice
      failure: Test timed out

- kind: internal
  reason: >-
    The test reverts only the last migration, and one has been added.
  tests:
    - file: test/webhooks/endpoints.spec.ts
      test: the migration creates the table, and reverting it drops the table
      failure: instead of rejecting

- kind: internal
  reason: >-
    A listener from a factory provider was refused at startup, and now works.
  tests:
    - file: test/core/listeners/routing.spec.ts
      test: automatic listeners > fail at startup when a factory provides a listener
      failure: instead of rejecting

- kind: internal
  reason: >-
    OutboxModule also exports BackfillService.
  tests:
    - file: test/application/module-registration.spec.ts
      test: OutboxModule > exports the services that applications use, and nothing else
      failure: to deeply equal [ [Function OutboxService]

- kind: internal
  reason: >-
    The advice for missing tables and the messages of `outbox init` are reworded. Error classes and exit codes are unchanged.
  tests:
    - file: test/core/schema/schema-start.spec.ts
      test: application startup > reports missing tables in one message, with the command that creates them
      failure: but got 'the outbox tables in schema "public"
    - file: test/core/schema/schema-start.spec.ts
      test: application startup > does not mistake another set of outbox tables in the schema for the configured one
      failure: but got 'the outbox tables in schema "public"
    - file: test/cli/init.spec.ts
      test: outbox init > prints whether startup or the application's migration command creates the tables
      failure: to contain 'npx typeorm migration:run'
    - file: test/cli/init.spec.ts
      test: outbox init > fails for an application without TypeORM
      failure: "expected { code: 2, …(1) } to deeply equal { code: 2, err: StringMatching"

- kind: corrected
  reason: >-
    A string that was cut inside an emoji made the emit fail. It is now stored as node-postgres stores it in a text column.
  tests:
    - file: test/core/emit/emit-payload-rules.spec.ts
      test: the payload of an event > a lone surrogate is refused with its path, and the transaction stays usable
      failure: instead of rejecting

- kind: corrected
  reason: >-
    Transactions that held the whole pool and awaited a second connection failed at a deadline. They now get one from the reserve.
  tests:
    - file: test/core/transaction/differences-from-typeorm.spec.ts
      test: a second connection for * > times out with DatabaseUnreachableError if the transactions that wait for it hold every pooled connection
      failure: instead of rejecting
    - file: test/core/transaction/differences-from-typeorm.spec.ts
      test: a statement on a second connection > succeeds again after a pool-exhaustion timeout, even if other queries keep the pool's queue non-empty
      failure: instead of rejecting

- kind: internal
  reason: >-
    An event is no longer sent together with COMMIT, which could lose it. That takes one more round trip. The first event after a
    switch to wal-only is now left to the relay, like all later ones, and the test runs no relay.
  tests:
    - file: test/core/transaction/emit-with-commit.spec.ts
      test: "@EmitsEvent in a transaction that it opened > takes no more round trips than the transaction without an event"
      failure: to be called 4 times, but got 5 times
    - file: test/core/transaction/emit-with-commit.spec.ts
      test: "@EmitsEvent in a transaction that it opened > delivers an event that is emitted right after a switch to wal-only"
      failure: "to match object { delivered: 1 }"

- kind: corrected
  reason: >-
    A server skipped an event type in silence, which hid mistyped patterns. It now logs the first skip of each type.
  tests:
    - file: test/brokers/nats/jetstream-server.spec.ts
      test: JetStreamServer > the consuming contract > acknowledges and counts an event of an unsubscribed type
      failure: to deeply equal [ [ 2 ], '' ]

- kind: internal
  reason: >-
    The test compares the whole text of a health reason, which now also names a cron schedule.
  tests:
    - file: test/operations/health/operations-health.spec.ts
      test: the health of an outbox > is down while * events wait and the running process delivers nothing, and is up afterwards
      failure: "to deeply equal { status: 'down'"
