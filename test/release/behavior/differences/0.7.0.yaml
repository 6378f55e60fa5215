# Tests of version 0.7.0 that are expected to fail. See docs/contributing/releasing.md.
# The kinds and reasons are model-labelled.

- kind: internal
  reason: >-
    The pages for contributors link to the library's sources, which the package does not contain.
  tests:
    - file: test/docs/snippets.spec.ts
      test: the snippets and links of the documentation > every link leads to a page or a file that exists
      failure: links to ../../libs/outbox/src/

- kind: corrected
  reason: >-
    A server skipped an event type in silence, which hid mistyped patterns. It now logs the first skip of each type.
  tests:
    - file: test/brokers/nats/jetstream-server.spec.ts
      test: JetStreamServer > the consuming contract > acknowledges and counts an event of an unsubscribed type
      failure: to deeply equal [ [ 2 ], '' ]

- kind: corrected
  reason: >-
    A retention method took a period of null for zero, so an unset setting deleted all delivered events. It now refuses that period.
  tests:
    - file: test/operations/retention/retention-warnings.spec.ts
      test: a method that receives null as its period states the period in effect
      failure: is null, so no events were deleted
    - file: test/operations/retention/retention-warnings.spec.ts
      test: a period of null drops no partition beside aggregateTypes, and warns where it drops one
      failure: is null, so no events were deleted
