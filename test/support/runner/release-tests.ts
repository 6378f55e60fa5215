/**
 * The files of `npm run test:release`. `.ci/run` leaves them out, and the hosted CI runs them.
 * If you change the subject of one, run it with `npm test -- <path>`.
 */
export const RELEASE_TESTS: readonly string[] = [
  // Further installed applications, and other package managers.
  'core/telemetry/tracers',
  'package/bundling/application',
  'package/compat/git-url',
  'package/grown/grown',
  'package/installation',
  'package/types/older-nest',
  'system/e2e/golevelup',

  // Further servers and pools, and further fault runs of the brokers.
  'brokers/rabbitmq/rabbitmq-4',
  'core/transaction/neighbors/further-pools',
  'system/e2e/over-brokers/further-servers',
  'system/faults/crashing-message',
  'system/faults/debezium',
  'system/faults/kafka-consumer',
  'system/faults/kafka-producers',
  'system/faults/kafka-under-load',
  'system/faults/order-of-effects',

  // The data of further releases that wrote the same formats.
  'release/further-stored-formats',

  // Further benchmarks and demos, and the manual as a website.
  'docs/site',
  'system/e2e/further-benchmarks',
  'system/e2e/further-demos',
].map((name) => `test/${name}.spec.ts`);
