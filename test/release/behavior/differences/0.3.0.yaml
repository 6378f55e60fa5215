# Tests of version 0.3.0 that are expected to fail. See docs/contributing/releasing.md.
# The kinds and reasons are model-labelled.

- kind: corrected
  reason: >-
    A valid Date was refused for z.date(), both at the emit and in events that 0.2.0 had queued.
  tests:
    - file: test/core/event/standard-schema.spec.ts
      test: a schema at the emit > names the fix for z.date(), which rejects its own JSON
      failure: instead of rejecting

- kind: internal
  reason: >-
    The advice for a forgotten "listeners" option names the short form.
  tests:
    - file: test/application/forgotten-setup.spec.ts
      test: a forgotten "listeners" option > *
      failure: Mail.onSold listens
