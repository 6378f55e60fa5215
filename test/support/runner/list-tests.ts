/**
 * The files of `npm run test:lists`. Each compares a list, a snapshot or a page with the sources, so a change elsewhere can
 * outdate it. `.ci/run` runs them first. Together they must stay below two minutes.
 */
export const LIST_TESTS: readonly string[] = [
  'application/context/callback-options',
  'architecture/dependencies',
  'architecture/error-classes',
  'architecture/sql-files',
  'cli/printed-commands',
  'core/database/dispatch-statements',
  'core/dispatch/queue/claim-statement',
  'core/schema/schema-snapshot',
  'core/telemetry/files-for-operations',
  'docs/commands',
  'docs/dependencies',
  'docs/differences',
  'docs/links',
  'docs/operations/outputs',
  'docs/readme-figures',
  'docs/reference',
  'docs/retry-schedule',
  'docs/snippets',
  'package/engines',
  'package/versions',
  'release/examples/typed-examples',
  'release/public-surface',
  'support/runner/runner',
  'support/runner/suites',
]
  .map((name) => `test/${name}.spec.ts`)
  .concat('bench/test/arguments.spec.ts');
