# Tests of version 0.2.0 that are expected to fail. See docs/contributing/releasing.md.
# The kinds and reasons are model-labelled.

- kind: corrected
  reason: >-
    A request that may have had an effect spent no attempt, so it was repeated for seven days, whatever maxAttempts
    said.
  tests:
    - file: test/destinations/outage-recognition.spec.ts
      test: "an HTTP receiver > that fails every event costs no attempt: 500"
      failure: expected 0 to be greater than 4
    - file: test/destinations/outage-recognition.spec.ts
      test: "an HTTP receiver > that fails every event costs no attempt: 502"
      failure: expected 0 to be greater than 4
    - file: test/destinations/outage-recognition.spec.ts
      test: "an HTTP receiver > that fails every event costs no attempt: reset"
      failure: expected 0 to be greater than 4
    - file: test/destinations/outage-recognition.spec.ts
      test: "an HTTP receiver > that fails every event costs no attempt: hang"
      failure: expected 0 to be greater than 4
    - file: test/destinations/outage-rule.spec.ts
      test: the outage rule > charges as in the example of the manual
      failure: expected 2 to be 1
    - file: test/destinations/outage-rule.spec.ts
      test: the outage rule > ends two bad heads after maxOutageMs, and delivers what waited behind them
      failure: "conditions: [ 'undecided' ]"
    - file: test/destinations/outage-rule.spec.ts
      test: the outage rule > spends an explicit maxAttempts on a lone event long after another one, but not right after it
      failure: expected [ 1, 1, 1 ] to deeply equal [ 1, 1, +0 ]
    - file: test/destinations/outage-recognition.spec.ts
      test: an HTTP receiver > gets the same failing events less and less often
      failure: to be greater than 400
    - file: test/telemetry/trace-from-emit-to-process.spec.ts
      test: a failure in a trace > is told by its type, without a text that might quote a payload; the next attempt is linked
      failure: '"outbox.delivery.attempt": 2'

- kind: corrected
  reason: >-
    A listener that outlasted its timeout was called again beside the running call, which repeated its effects. It is
    now awaited.
  tests:
    - file: test/transports/in-process-outcomes.spec.ts
      test: InProcessTransport, by what the inbox answers > called off while the handler runs, it does not wait for it
      failure: Test timed out

- kind: corrected
  reason: >-
    outbox_event_status showed no attempts for a delivery that had succeeded after a failure.
  tests:
    - file: test/event-log/emit-event-table.spec.ts
      test: "the event log, read by Debezium's Outbox Event Router as it is > is only ever inserted into: attempts, retries and dead letters leave it alone"
      failure: "expected [ { state: 'done', attempts: 2 } ] to deeply equal [ { state: 'done', attempts: null } ]"

- kind: conflict
  reason: >-
    Since 0.3.0, these failures spend attempts during an outage too. A low maxAttempts or a short schedule then makes
    dead letters of events that 0.2.0 delivered later. The default schedule outlasts an outage of a day.
    Startup warns about a short schedule, and a dispatcher about a chosen maxAttempts that runs out.
  tests:
    - file: test/destinations/outage-recognition.spec.ts
      test: "an HTTP receiver > that fails every event costs no attempt: 401"
      failure: expected 0 to be greater than 4
    - file: test/destinations/outage-recognition.spec.ts
      test: "an HTTP receiver > that fails every event costs no attempt: 403"
      failure: expected 0 to be greater than 4
    - file: test/destinations/outage-recognition.spec.ts
      test: "an HTTP receiver > that fails every event costs no attempt: 404"
      failure: expected 0 to be greater than 4
    - file: test/destinations/outage-recognition.spec.ts
      test: an HTTP receiver > that fails every event makes no dead letter with three dispatchers
      failure: expected 0 to be greater than 70
    - file: test/destinations/outage-recognition.spec.ts
      test: an HTTP receiver > that fails a burst makes no dead letter with one attempt per event
      failure: expected 0 to be greater than 5
    - file: test/destinations/outage-recognition.spec.ts
      test: "an HTTP receiver > of a url function is served while another host is down: 502"
      failure: '"status": 1'
    - file: test/destinations/outage-recognition.spec.ts
      test: "an HTTP receiver > of a url function is served while another host is down: 401"
      failure: '"status": 1'
    - file: test/destinations/endpoints.spec.ts
      test: the endpoints of a url function > do not wait for one on their host that responds 404, which gets few requests
      failure: '"attempts": 3'
    - file: test/destinations/endpoints.spec.ts
      test: the endpoints of a url function > do not wait for one on their host that responds 410, which gets few requests
      failure: '"attempts": 3'
    - file: test/transports/http-networks.spec.ts
      test: client certificates > a missing or untrusted one is an outage with TLSv1.3
      failure: '"kind": "retry"'
    - file: test/transports/http-networks.spec.ts
      test: client certificates > a 400 with text/html is unreachable unless classify decides
      failure: '"kind": "retry"'

- kind: conflict
  reason: >-
    Since 0.3.0, 429, 503 and a failing headers or secret function spend no attempt for maxOutageMs, even if maxAttempts
    is set, and HttpTransport returns "unreachable" for the two statuses. Lower maxOutageMs to get a dead letter sooner.
    A dispatcher warns once, and names that option.
  tests:
    - file: test/destinations/outage-rule.spec.ts
      test: the outage rule > sends a lone event exactly as often as an explicit maxAttempts says
      failure: expected +0 to be 1
    - file: test/destinations/outage-rule.spec.ts
      test: the outage rule > charges an event whose secret cannot be loaded only while others are delivered
      failure: "to match object { dead: 1 }"
    - file: test/transports/http-transport.spec.ts
      test: HttpTransport > status classes > 429 is retried
      failure: '"kind": "unreachable"'
    - file: test/transports/http-transport.spec.ts
      test: HttpTransport > status classes > 503 is retried
      failure: '"kind": "unreachable"'
    - file: test/transports/http-transport.spec.ts
      test: HttpTransport > Retry-After > the value "*" falls back to the normal back-off
      failure: '"kind": "unreachable"'
    - file: test/transports/http-transport.spec.ts
      test: HttpTransport > Retry-After > two Retry-After headers fall back to the normal back-off
      failure: '"kind": "unreachable"'

- kind: conflict
  reason: >-
    Since 0.3.0, the default schedule takes two days instead of minutes. retryCapMs restores the short one.
  tests:
    - file: test/destinations/outage-rule.spec.ts
      test: the outage rule > lets a lone event outlast a night at default settings, and ends it after seven days
      failure: '"attempts": 12'

- kind: conflict
  reason: >-
    Since 0.3.0, malformed JSON without a signature is rejected with 401 instead of 400.
  tests:
    - file: test/application/inbox-routes.spec.ts
      test: inbox routes on express > one line accepts the largest default payload in both content modes
      failure: expected 401 to be 400
    - file: test/application/inbox-routes.spec.ts
      test: inbox routes on fastify > one line accepts the largest default payload in both content modes
      failure: expected 401 to be 400

- kind: internal
  reason: >-
    The text of an error or of the CLI has changed.
  tests:
    - file: test/personal-data/erase-outbox.spec.ts
      test: erasing from a plain log > a request that does not name exactly one aggregate is rejected
      failure: Nothing was changed.
    - file: test/personal-data/erase-outbox.spec.ts
      test: erasing from a partitioned log > a request that does not name exactly one aggregate is rejected
      failure: Nothing was changed.
    - file: test/dead-letters/operations-dead-letters.spec.ts
      test: a receiver that fails > an id that cannot be one, a change without a name, and one without a reason are refused
      failure: needs "ids"
    - file: test/search/discard-pending.spec.ts
      test: discarding pending events > refuses the filter {"endpoint":null}
      failure: needs "endpoint"
    - file: test/search/discard-pending.spec.ts
      test: discarding pending events > refuses the filter {"eventIds":["7"]}
      failure: needs "eventIds"
    - file: test/search/consumer-outcomes.spec.ts
      test: what an inbox in the same database did with an event > is shown by consumer, and a parked event does not read as delivered only
      failure: "to match /consumer mail: processed"

- kind: internal
  reason: >-
    The test expects a log line after four failed calls. It is written when the circuit breaker opens, which now takes
    more.
  tests:
    - file: test/transports/http-credentials.spec.ts
      test: a single event outlasts a token outage with maxAttempts 1, and no secret is stored or logged
      failure: to contain 'function failed (TypeError)'

- kind: internal
  reason: >-
    The tests write the private columns of outbox_destination. Health now derives "undecided" from the circuit breaker
    instead of the count of failures, which have come to spend attempts.
  tests:
    - file: test/backlog/health-of-failing-receivers.spec.ts
      test: a destination whose failures can be an outage or bad events > is up if nothing is pending, or after fewer than three failures
      failure: '"status": "degraded"'
    - file: test/backlog/health-of-failing-receivers.spec.ts
      test: a destination whose failures can be an outage or bad events > is still reported as stopped if the circuit breaker is closed and nothing claims its events
      failure: nothing accepted for 12 min

- kind: internal
  reason: >-
    The tests expect a complete list, and migrations and metrics have been added.
  tests:
    - file: test/telemetry/files-for-operations.spec.ts
      test: the files for operations, beside the sample applications at work > the page lists the metrics that there are, with kind, unit and attributes, and no other
      failure: outbox_backlog_max_attempts
    - file: test/migrations/caller-transaction.spec.ts
      test: a step on existing tables warns if new tables keep it in the transaction
      failure: outbox 7
    - file: test/migrations/schema-snapshot.spec.ts
      test: the migrations produce the schema in schema.sql
      failure: mismatched

- kind: internal
  reason: >-
    The test imports a file of dist/ by its path.
  tests:
    - file: test/cli/bad-input.spec.ts
      test: what is wrong with a call is said in a sentence, and changes nothing > a warning about the configuration stays out of the standard output
      failure: dist/transports/memory/index.js

- kind: corrected
  reason: >-
    A 5xx other than 503 with Retry-After spent no attempt, so a call that may have had an effect was repeated for seven days.
  tests:
    - file: test/transports/http-transport.spec.ts
      test: "HttpTransport > Retry-After > 500 with seconds defers the endpoint by exactly that much"
      failure: "to deeply equal { kind: 'defer', …(3) }"
    - file: test/transports/http-transport.spec.ts
      test: "HttpTransport > Retry-After > 502 with seconds defers the endpoint by exactly that much"
      failure: "to deeply equal { kind: 'defer', …(3) }"
    - file: test/transports/http-transport.spec.ts
      test: "HttpTransport > Retry-After > 504 with seconds defers the endpoint by exactly that much"
      failure: "to deeply equal { kind: 'defer', …(3) }"

- kind: internal
  reason: >-
    The command that `outbox status` suggests repeats the connection flags, so that it runs as printed.
  tests:
    - file: test/backlog/health-of-failing-receivers.spec.ts
      test: "failing endpoints and hosts > degrade their destination, which names the three that have failed longest"
      failure: "to contain 'shipping: 4 endpoints or hosts are fa…'"

- kind: internal
  reason: >-
    These tests compare the code that `outbox init` writes into a new application, which is now the short setup.
  tests:
    - file: test/cli/init-production.spec.ts
      test: "outbox init with options > offers retention, and writes it on request"
      failure: "to match /retention: \\{\\},[\\s\\S]*retention: \\{ …/"
    - file: test/cli/init-production.spec.ts
      test: "outbox init with options > sets currentManager for nestjs-cls, in code that compiles"
      failure: "to have a length of 2 but got 1"
    - file: test/cli/init-production.spec.ts
      test: "outbox init with a separate DataSource for the CLI > edits both, so that TypeORM runs and reverts the migrations"
      failure: "to contain '...outboxMigrations()'"
    - file: test/cli/init-production.spec.ts
      test: "outbox init with a separate DataSource for the CLI > edits what it can, and names the file whose list it cannot edit"
      failure: "to match object { code: 1, out: StringMatching{…} }"
    - file: test/cli/init-production.spec.ts
      test: "outbox init with a separate DataSource for the CLI > finds the file that a script names, with options that it inherits"
      failure: "to contain '...outboxMigrations()'"
    - file: test/cli/init.spec.ts
      test: "outbox init > in an application of Nest 12 writes modules, migrations and an example, and the second time nothing"
      failure: "to be 'import { Module } from \\'@nestjs/comm…' // Object.is equality"
    - file: test/cli/init.spec.ts
      test: "outbox init > in one of Nest 11, which is CommonJS, writes imports without extensions"
      failure: "to be 'import { Module } from \\'@nestjs/comm…' // Object.is equality"
    - file: test/cli/init.spec.ts
      test: "outbox init > shows what it would write, and without a yes writes nothing"
      failure: "to contain '\\n+     InboxModule.forRoot({ globalE…'"
    - file: test/cli/init.spec.ts
      test: "outbox init > keeps what is there: a list on one line"
      failure: "to match /\\n {4}\\/\\* ours \\*\\/ Order…/\\* ours \\*\\"
    - file: test/cli/init.spec.ts
      test: "outbox init > keeps what is there: a comment behind the last entry"
      failure: "to match /\\), \\/\\/ the database\\n {4}InboxModu…/\\"
    - file: test/cli/init.spec.ts
      test: "outbox init > keeps what is there: a last entry without a comma"
      failure: "to match /OrdersModule, \\/\\/ ours\\n {4}InboxMo…/\\"
    - file: test/cli/init.spec.ts
      test: "outbox init > keeps what is there: no imports at all"
      failure: "to match /imports: \\[\\n {4}InboxModule/"
    - file: test/cli/init.spec.ts
      test: "outbox init > writes as the file is written: tabs, double quotes, no semicolons, CRLF"
      failure: 'to contain ''import { InProcessTransport } from "n…'''
    - file: test/cli/init.spec.ts
      test: "outbox init > registers the migrations where its own migrations are, for the application and for the command line"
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
      test: "outbox init > does not understand imports from elsewhere: says what to add by hand, and writes nothing"
      failure: "to contain '...outboxMigrations()'"
    - file: test/cli/init.spec.ts
      test: "outbox init > does not understand options from elsewhere: says what to add by hand, and writes nothing"
      failure: "to contain '...outboxMigrations()'"
    - file: test/cli/init.spec.ts
      test: "outbox init > does not understand a syntax error: says what to add by hand, and writes nothing"
      failure: "to contain '...outboxMigrations()'"
    - file: test/cli/init.spec.ts
      test: "outbox init > does not understand no module: says what to add by hand, and writes nothing"
      failure: "to contain '...outboxMigrations()'"
    - file: test/cli/init.spec.ts
      test: "outbox init > does not understand two modules: says what to add by hand, and writes nothing"
      failure: "to contain '...outboxMigrations()'"
    - file: test/cli/init.spec.ts
      test: "outbox init > does not understand no PostgreSQL: says what to add by hand, and writes nothing"
      failure: "to contain '...outboxMigrations()'"
    - file: test/cli/init.spec.ts
      test: "outbox init > does not understand two databases: says what to add by hand, and writes nothing"
      failure: "to contain '...outboxMigrations()'"
    - file: test/cli/init.spec.ts
      test: "outbox init > does not understand a named database: says what to add by hand, and writes nothing"
      failure: "to contain '...outboxMigrations()'"
    - file: test/cli/init.spec.ts
      test: "outbox init > does not understand a name that is taken: says what to add by hand, and writes nothing"
      failure: "to contain '...outboxMigrations()'"

- kind: internal
  reason: >-
    A listener from a factory provider was refused at startup, and now works.
  tests:
    - file: test/inbox/listeners/routing.spec.ts
      test: automatic listeners > fail at startup when a factory provides one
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
    - file: test/migrations/schema-start.spec.ts
      test: the start of an application > without the tables says so in one message, with the command
      failure: but got 'the outbox tables in schema "public"
    - file: test/migrations/schema-start.spec.ts
      test: the start of an application > with other table names than those in the schema does not take the one set for the other
      failure: but got 'the outbox tables in schema "public"
    - file: test/cli/init.spec.ts
      test: "outbox init > says who makes the tables: the start, or the command that the application migrates with"
      failure: to contain 'npx typeorm migration:run'
    - file: test/cli/init.spec.ts
      test: outbox init > refuses no TypeORM
      failure: "expected { code: 2, …(1) } to deeply equal { code: 2, err: StringMatching"

- kind: corrected
  reason: >-
    A string that was cut inside an emoji made the emit fail. It is now stored as node-postgres stores it in a text column.
  tests:
    - file: test/emit/emit-payload-rules.spec.ts
      test: the payload of an event > a lone surrogate is refused with its path, and the transaction stays usable
      failure: instead of rejecting

- kind: internal
  reason: >-
    An event is no longer sent together with COMMIT, which could lose it. That takes one more round trip. The first event after a
    switch to wal-only is now left to the relay, like all later ones, and the test runs no relay.
  tests:
    - file: test/transaction/emit-with-commit.spec.ts
      test: "@EmitsEvent in a transaction that it opened > takes no more round trips than the transaction without an event"
      failure: to be called 4 times, but got 5 times
    - file: test/transaction/emit-with-commit.spec.ts
      test: "@EmitsEvent in a transaction that it opened > delivers an event that is emitted right after a switch to wal-only"
      failure: "to match object { delivered: 1 }"

- kind: corrected
  reason: >-
    A server skipped an event type in silence, which hid mistyped patterns. It now logs the first skip of each type.
  tests:
    - file: test/inbox/brokers/jetstream-server.spec.ts
      test: JetStreamServer > the consuming contract > acknowledges and counts an event of an unsubscribed type
      failure: to deeply equal [ [ 2 ], '' ]

- kind: internal
  reason: >-
    The test compares the whole text of a health reason, which now also names a cron schedule.
  tests:
    - file: test/backlog/operations-health.spec.ts
      test: the health of an outbox > is down where * work waits and nothing is delivered, although the process lives, and up again after
      failure: "to deeply equal { status: 'down'"
