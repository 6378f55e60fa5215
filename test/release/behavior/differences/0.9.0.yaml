# Tests of version 0.9.0 that are expected to fail. See docs/contributing/releasing.md.
# The kinds and reasons are model-labelled.

- kind: internal
  reason: >-
    The pages for contributors link to the library's sources, which the package does not contain.
  tests:
    - file: test/docs/snippets.spec.ts
      test: the snippets and links of the documentation > every link leads to a page or a file that exists
      failure: links to ../../libs/outbox/src/

- kind: internal
  reason: >-
    The test compares the text of a health reason, which no longer advises raising the thresholds for a cron schedule.
  tests:
    - file: test/operations/health/operations-health.spec.ts
      test: the health of an outbox > is down while * events wait and the running process delivers nothing, and is up afterwards
      failure: "to deeply equal { status: 'down'"

- kind: internal
  reason: >-
    The tests hide a package with a mock of Vitest, which does not reach a packed library. They also fail with the package
    of version 0.9.0.
  tests:
    - file: test/wal/relay-first-switch.spec.ts
      test: the first switch to * > is left to a process that has the package, and events are polled until then
      failure: expected [] to not deeply equal []
    - file: test/wal/relay-first-switch.spec.ts
      test: keeps a stored mode without the package, and advises a command that delivers the waiting events
      failure: expected [] to not deeply equal []

- kind: internal
  reason: >-
    The test needs the destination's row, which its helper creates through an internal that has only a stand-in. It also
    fails with the package of version 0.9.0.
  tests:
    - file: test/core/telemetry/alerts.spec.ts
      test: the alerts of the outbox > page for a pause as late
      failure: '"memory" is not a destination'

- kind: internal
  reason: >-
    The test calls a lifecycle hook a second time to see its warning about sagas, which an application now logs only once.
  tests:
    - file: test/cqrs/cqrs.spec.ts
      test: warns about sagas, and rejects a misplaced decorator
      failure: sagas of Workflow
