# Prometheus alert rules for the outbox and the inbox. The names are those of OpenTelemetry's Prometheus exporter for
# Node.js; see monitoring.md if you use an OpenTelemetry Collector. Adjust the durations and thresholds to your workload.
#
# Every process of an application reports the whole backlog, so the rules aggregate it with `max`, not `sum`.
# Other instrumentations also report `messaging_*` metrics, so the rules select `messaging_system="outbox"`.
# Rules that a customer's broken endpoint would trigger leave out the destination of WebhooksModule.
groups:
  - name: outbox
    rules:
      - alert: OutboxEventsAreLate
        expr: max by (messaging_destination_name) (outbox_backlog_oldest_age{messaging_destination_name!="customer-webhooks"}) > 300
        for: 1m
        labels: { severity: page }
        annotations:
          summary: The oldest undelivered event for {{ $labels.messaging_destination_name }} is {{ $value | humanizeDuration }} old.
          description: No dispatcher is running, the destination is down or overloaded, or bad events or failing endpoints wait. "outbox status" tells which.

      - alert: OutboxMakesNoProgress
        expr: |
          max by (messaging_destination_name) (outbox_backlog_oldest_age{messaging_destination_name!="customer-webhooks"}) > 120
          unless on (messaging_destination_name)
          sum by (messaging_destination_name) (increase(outbox_delivery_attempts_total{outbox_delivery_outcome="delivered"}[10m])) > 0
        for: 2m
        labels: { severity: page }
        annotations:
          summary: Events are queued for {{ $labels.messaging_destination_name }}, and none was delivered for ten minutes.
          description: Run "outbox status". "unreachable" is an outage, "undecided" is an outage or bad events, and "stopped" alone means that no dispatcher is running, or that it waits for a cron tick.

      - alert: OutboxSenderIsAtFault
        expr: max by (messaging_destination_name) (outbox_sender_fault) > 0
        for: 2m
        labels: { severity: page }
        annotations:
          summary: Events for {{ $labels.messaging_destination_name }} wait because of a fault on the sending side.
          description: The proxy is unreachable or rejects its credentials, or an endpoint's secret cannot be read. "outbox status" shows the error.

      - alert: OutboxIsNotSeen
        expr: absent(outbox_backlog_oldest_age)
        for: 5m
        labels: { severity: page }
        annotations:
          summary: No process reports the backlog of the outbox.
          description: No application with an outbox is scraped, or none of them can read its database.

      - alert: OutboxEventKeepsFailing
        expr: max by (messaging_destination_name) (outbox_backlog_max_attempts{messaging_destination_name!="customer-webhooks"}) >= 5
        for: 1m
        labels: { severity: ticket }
        annotations:
          summary: An event for {{ $labels.messaging_destination_name }} has had {{ $value }} attempts, and is not delivered.
          description: Run "outbox failures" for the cause, and "outbox events retry" once it is fixed.

      - alert: OutboxHasDeadLetters
        expr: max by (messaging_destination_name) (outbox_backlog_deliveries{outbox_delivery_state="dead",messaging_destination_name!="customer-webhooks"}) > 0
        labels: { severity: ticket }
        annotations:
          summary: "{{ $value }} events for {{ $labels.messaging_destination_name }} are dead letters."
          description: Redrive or discard them. Each one may block an aggregate. See dead-letters.md.

      - alert: OutboxLeasesExpire
        expr: max by (messaging_destination_name) (outbox_backlog_deliveries{outbox_delivery_state="expired"}) > 0
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: Leases of {{ $labels.messaging_destination_name }} are expiring without an outcome.
          description: Dispatchers are crashing, or leaseMs is too short for publishTimeoutMs.

      - alert: OutboxLosesLeases
        expr: sum by (messaging_destination_name) (increase(outbox_lease_lost_total[15m])) > 0
        for: 15m
        labels: { severity: ticket }
        annotations:
          summary: Outcomes for {{ $labels.messaging_destination_name }} arrive after the lease was taken over.
          description: The event loop is blocked, leaseMs is too short, or batchSize is too large.

      - alert: OutboxErrorsAreUnclassified
        expr: sum by (messaging_destination_name) (increase(outbox_unclassified_errors_total[15m])) > 0
        labels: { severity: ticket }
        annotations:
          summary: The transport of {{ $labels.messaging_destination_name }} throws errors instead of returning outcomes.
          description: Search the application log for "unclassified failure".

      - alert: OutboxAttemptsFail
        expr: |
          sum by (messaging_destination_name) (rate(outbox_delivery_attempts_total{outbox_delivery_outcome=~"retry|dead",messaging_destination_name!="customer-webhooks"}[10m]))
          / sum by (messaging_destination_name) (rate(outbox_delivery_attempts_total[10m])) > 0.5
        for: 10m
        labels: { severity: ticket }
        annotations:
          summary: More than half of the attempts to deliver to {{ $labels.messaging_destination_name }} fail.
          description: An event that fails its last attempt becomes a dead letter.

      - alert: OutboxPublishesSlowly
        expr: |
          histogram_quantile(0.95, sum by (messaging_destination_name, le)
            (rate(messaging_client_operation_duration_bucket{messaging_system="outbox",messaging_destination_name!="customer-webhooks"}[10m]))) > 2.5
        for: 10m
        labels: { severity: ticket }
        annotations:
          summary: The p95 publish duration for {{ $labels.messaging_destination_name }} exceeds 2.5 s.
          description: A publish that exceeds publishTimeoutMs is aborted and retried, which can cause duplicates.

  - name: inbox
    rules:
      - alert: InboxMeetsConflicts
        expr: sum by (messaging_consumer_group_name) (increase(inbox_messages_total{inbox_outcome="conflict"}[15m])) > 0
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.messaging_consumer_group_name }} received known event ids with different content."
          description: A producer used one id for two events. The second one was not processed.

      - alert: InboxParksMessages
        expr: sum by (messaging_consumer_group_name) (increase(inbox_parked_messages_total[15m])) > 0
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.messaging_consumer_group_name }} parked messages that it could not process."
          description: List them with "outbox inbox parked", then redrive or discard them.

      - alert: InboxRefusesMessages
        expr: sum by (messaging_consumer_group_name) (increase(inbox_messages_total{inbox_outcome="refused"}[15m])) > 0
        for: 15m
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.messaging_consumer_group_name }} is rejecting messages."
          description: The messages have an invalid signature, are malformed, or fail validation.

      - alert: InboxHandlersFail
        expr: |
          sum by (messaging_consumer_group_name) (rate(inbox_messages_total{inbox_outcome="failed"}[10m]))
          / sum by (messaging_consumer_group_name) (rate(inbox_messages_total[10m])) > 0.1
        for: 10m
        labels: { severity: ticket }
        annotations:
          summary: The handlers of {{ $labels.messaging_consumer_group_name }} fail for more than a tenth of the messages.
          description: Failed messages are redelivered or parked. Check the application log for the errors.
