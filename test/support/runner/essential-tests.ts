/** The files that belong to `npm test` however long they take. */
export const ESSENTIAL_TESTS: readonly string[] = [
  // The direct tests of the guarantees, as docs/contributing/crash-windows.md lists them, and of the exception to the last.
  'core/dispatch/dispatch-lease',
  'core/dispatch/dispatch-races',
  'core/dispatch/emit-and-dispatch',
  'core/dispatch/queue/dispatch-claim',
  'core/dispatch/retry/breaker-across-dispatchers',
  'core/dispatch/retry/destinations-are-islands',
  'core/inbox/inbox-once',
  'core/inbox/inbox-service',
  'core/listeners/healthy-beside-hanging',

  // The basic cases of the outbox pattern: storing, claiming, outcomes, order and wake-ups.
  'core/dispatch/dispatch-broken-reproduced',
  'core/dispatch/dispatch-order',
  'core/dispatch/dispatch-order-holds',
  'core/dispatch/dispatch-outcomes',
  'core/dispatch/dispatch-renewal',
  'core/dispatch/dispatch-retry-policy',
  'core/dispatch/order-across-dispatchers',
  'core/dispatch/queue/dispatch-claim-plan',
  'core/dispatch/queue/late-committer',
  'core/dispatch/wake-up/cron-ticks',
  'core/dispatch/wake-up/wake-up-between-processes',
  'core/dispatch/wake-up/wake-up-poll',
  'core/emit/store/emit-event-table',
  'core/transaction/emit-failed-commits',
  'wal/relay-wal',

  // Those of sending and receiving: signatures, acknowledgements and duplicates.
  'application/two-services',
  'brokers/kafka/kafka-clients',
  'brokers/shared/handler-setups',
  'brokers/sqs/sqs-answers',
  'core/inbox/inbox-concurrency',
  'core/inbox/inbox-failures',
  'core/inbox/inbox-sqlite',
  'http/routes/inbox-signature',
  'http/transport/http-transport-signature',

  // Those of operations: monitoring, dead letters, retention and an upgrade.
  'core/telemetry/outbox-metrics',
  'operations/dead-letters/operations-dead-letters',
  'operations/health/operations-backlog-and-retention',
  'operations/partitions/retention-partitions',
  'operations/retention/inbox-retention',
  'operations/retention/retention-batches',
  'release/retention-hold-data',
].map((name) => `test/${name}.spec.ts`);
