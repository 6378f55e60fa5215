/**
 * Each file of `npm run test:release`, under a file of CI that tests the same guarantee or tool. The repetition has further
 * servers, versions, sizes or setups. `.ci/run` leaves it out, and the hosted CI runs it.
 */
const REPETITIONS_BY_ORIGINAL: Readonly<Record<string, readonly string[]>> = {
  'brokers/deployment/graceful-deployment': ['brokers/deployment/further-queues'],
  'brokers/kafka/inbox-over-kafka': [
    'system/e2e/over-brokers/kafka',
    'system/faults/kafka-consumer',
    'system/faults/kafka-producers',
    'system/faults/kafka-under-load',
  ],
  'brokers/rabbitmq/rabbitmq': ['brokers/rabbitmq/rabbitmq-4'],
  'brokers/redis-streams/inbox-over-redis-streams': ['system/e2e/over-brokers/redis-streams'],
  'brokers/settlement/golevelup': ['system/e2e/golevelup'],
  'brokers/shared/crash-marks': ['system/faults/crashing-message'],
  'brokers/sqs/inbox-over-sqs': ['system/e2e/over-brokers/sqs'],
  'cli/doctor-debezium': ['system/faults/debezium'],
  'core/dispatch/queue/busy-aggregate': ['core/dispatch/queue/long-aggregate'],
  'core/dispatch/queue/late-committer': ['core/dispatch/queue/late-committer-load'],
  'core/inbox/order/active-consumer': ['system/faults/order-of-effects'],
  'core/inbox/system/large-payloads': ['core/inbox/system/small-heap'],
  'core/telemetry/trace-from-emit-to-process': ['core/telemetry/tracers'],
  'core/transaction/differential/differential': ['core/transaction/differential/further-differential'],
  'core/transaction/model/transaction-model': ['core/transaction/model/further-model'],
  'core/transaction/neighbors/full-pool': ['core/transaction/neighbors/further-pools'],
  'core/transaction/neighbors/neighbors': ['core/transaction/neighbors/further-wrappers'],
  'dashboard/dashboard-browser': ['dashboard/overview-browser'],
  'docs/links': ['docs/site'],
  'operations/health/operations-health': ['operations/health/operations-health-plan'],
  'package/bundling/library': ['package/bundling/application'],
  'package/compat/compat': ['package/compat/git-url', 'package/grown/grown', 'package/installation'],
  'package/package': ['package/types/older-nest'],
  'release/rolling-upgrade/two-services': ['release/rolling-upgrade/further-services'],
  'release/stored-formats': ['release/further-stored-formats'],
  'system/chaos/outage-lost-claim': ['system/chaos/outage-server'],
  'system/chaos/terminated-dispatcher': ['system/chaos/outage-rolling-restart'],
  'system/e2e/apps': ['system/e2e/apps-start'],
  'system/e2e/bench': ['system/e2e/further-benchmarks'],
  'system/e2e/demo': ['system/e2e/further-demos'],
  'system/e2e/over-brokers/rabbitmq': ['system/e2e/over-brokers/further-servers', 'system/faults/endurance'],
  'system/faults/memory': ['system/faults/further-memory'],
  'system/simulation/simulation': ['system/simulation/planted-bugs'],
  'system/simulation/week/default-retries': ['system/simulation/week/further-rates'],
  'wal/relay-wal': ['wal/relay-on-demand'],
  'webhooks/controller': ['webhooks/exhausted-pool'],
};

/** They test the test tools, which every run uses. */
const TESTS_OF_TOOLS = ['support/closing-line-reporter', 'support/embedded-postgres'];

const fileOf = (name: string): string => `test/${name}.spec.ts`;

export const REPEATED_TESTS: readonly string[] = Object.keys(REPETITIONS_BY_ORIGINAL).map(fileOf);
export const RELEASE_TESTS: readonly string[] = [
  ...Object.values(REPETITIONS_BY_ORIGINAL).flat(),
  ...TESTS_OF_TOOLS,
].map(fileOf);
