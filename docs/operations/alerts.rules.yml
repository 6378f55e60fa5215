# Prometheus alert rules for the outbox and the inbox. The names are those of OpenTelemetry's Prometheus exporter for
# Node.js. See monitoring.md for the durations to adjust, and if you use an OpenTelemetry Collector.
#
# Each job and each named outbox alerts by itself. Every replica reports the whole backlog, so the rules take the `max`.
# Rules that a customer's broken endpoint would trigger leave out the destination of WebhooksModule.
# `increase` misses what a process counted before its first scrape, so the rules for single occurrences also compare a
# counter with its last value of at least 15 minutes ago.
groups:
  - name: outbox
    rules:
      # While no process can be scraped, the last values count, so that a restart does not reset the five minutes.
      - alert: OutboxIsDown
        expr: (max by (job, outbox_name) (outbox_down) or max by (job, outbox_name) (last_over_time(outbox_down[3m]))) > 0
        for: 5m
        labels: { severity: page }
        annotations:
          summary: The outbox {{ with $labels.outbox_name }}{{ . }} {{ end }}of {{ $labels.job }} is down, or its database cannot be read.
          description: Run "outbox status". "stopped" means that no dispatcher takes the queued or scheduled events that are due. If it finds nothing, query outbox_down for the affected process, and check its database connection and role.

      # Versions up to 0.8.0 report the backlog, but not outbox_down.
      - alert: OutboxIsNotSeen
        expr: |
          group by (job, outbox_name) (last_over_time(outbox_down[1d]) or last_over_time(outbox_backlog_oldest_age[1d]))
          unless group by (job, outbox_name) (outbox_down or outbox_backlog_oldest_age)
        for: 5m
        labels: { severity: page }
        annotations:
          summary: No process reports the outbox {{ with $labels.outbox_name }}{{ . }} {{ end }}of {{ $labels.job }} any more.
          description: Run "outbox status" to see what waits. The application has stopped, or Prometheus cannot scrape it.

      - alert: OutboxEventsAreLate
        expr: max by (job, outbox_name, messaging_destination_name) (outbox_backlog_oldest_age{messaging_destination_name!="customer-webhooks"}) > 300
        for: 1m
        labels: { severity: page }
        annotations:
          summary: The oldest undelivered event for {{ $labels.messaging_destination_name }} is {{ $value | humanizeDuration }} old.
          description: Run "outbox status". The destination is paused, down or overloaded, no dispatcher is running, or an event keeps failing.

      - alert: OutboxSenderIsAtFault
        expr: max by (job, outbox_name, messaging_destination_name) (outbox_sender_fault) > 0
        for: 5m
        labels: { severity: page }
        annotations:
          summary: Events for {{ $labels.messaging_destination_name }} wait because of a fault on the sending side.
          description: Run "outbox status" for the error. The proxy is unreachable or rejects its credentials, or an endpoint's secret cannot be read.

      - alert: OutboxEventKeepsFailing
        expr: max by (job, outbox_name, messaging_destination_name) (outbox_backlog_max_attempts{messaging_destination_name!="customer-webhooks"}) >= 5
        for: 1m
        labels: { severity: ticket }
        annotations:
          summary: An event for {{ $labels.messaging_destination_name }} has had {{ $value }} attempts, and is not delivered.
          description: Run "outbox failures" for the cause, and "outbox events retry" once it is fixed.

      - alert: OutboxHasDeadLetters
        expr: max by (job, outbox_name, messaging_destination_name) (outbox_backlog_deliveries{outbox_delivery_state="dead",messaging_destination_name!="customer-webhooks"}) > 0
        labels: { severity: ticket }
        annotations:
          summary: "{{ $value }} events for {{ $labels.messaging_destination_name }} are dead letters."
          description: Run "outbox dead-letters list", then redrive or discard them. Each one may block an aggregate.

      - alert: OutboxLeasesExpire
        expr: max by (job, outbox_name, messaging_destination_name) (outbox_backlog_deliveries{outbox_delivery_state="expired"}) > 0
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: Leases of {{ $labels.messaging_destination_name }} are expiring without an outcome.
          description: Run "outbox status". Dispatchers are crashing, or leaseMs is too short for publishTimeoutMs.

      - alert: OutboxLosesLeases
        expr: sum by (job, outbox_name, messaging_destination_name) (increase(outbox_lease_lost_total[15m])) > 0
        for: 15m
        labels: { severity: ticket }
        annotations:
          summary: Outcomes for {{ $labels.messaging_destination_name }} arrive after the lease was taken over.
          description: Run "outbox status". The event loop is blocked, leaseMs is too short, or batchSize is too large.

      - alert: OutboxErrorsAreUnclassified
        expr: |
          group by (job, outbox_name, messaging_destination_name) (
            increase(outbox_unclassified_errors_total[15m]) > 0
            or (outbox_unclassified_errors_total > 0
              unless outbox_unclassified_errors_total == last_over_time(outbox_unclassified_errors_total[1d] offset 15m))
          )
        labels: { severity: ticket }
        annotations:
          summary: The transport of {{ $labels.messaging_destination_name }} throws errors instead of returning outcomes.
          description: Run "outbox failures". If the event has been delivered since, search the application log for "unclassified failure".

  - name: inbox
    rules:
      - alert: InboxMeetsConflicts
        expr: |
          group by (job, messaging_consumer_group_name) (
            increase(inbox_messages_total{inbox_outcome="conflict"}[15m]) > 0
            or (inbox_messages_total{inbox_outcome="conflict"} > 0
              unless inbox_messages_total{inbox_outcome="conflict"} == last_over_time(inbox_messages_total{inbox_outcome="conflict"}[1d] offset 15m))
          )
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.messaging_consumer_group_name }} received known event ids with different content."
          description: Run "outbox inbox parked", or search the log for "event id reused". A producer used one id for two events. Send the second one with a new id, and discard its parked message.

      - alert: InboxParksMessages
        expr: |
          group by (job, messaging_consumer_group_name) (
            increase(inbox_parked_messages_total[15m]) > 0
            or (inbox_parked_messages_total > 0
              unless inbox_parked_messages_total == last_over_time(inbox_parked_messages_total[1d] offset 15m))
          )
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.messaging_consumer_group_name }} parked messages that it could not process."
          description: Run "outbox inbox parked", fix the cause and redrive them. Each one may block an aggregate.

      # A listener is both a consumer and a destination. The rules of the outbox report its failures, so the next two do not.
      - alert: InboxRefusesMessages
        expr: |
          sum by (job, messaging_consumer_group_name) (increase(inbox_messages_total{inbox_outcome="refused"}[15m])) > 0
          unless on (job, messaging_consumer_group_name) label_replace(
            rate(outbox_delivery_attempts_total{outbox_delivery_outcome="dead"}[15m]) > 0,
            "messaging_consumer_group_name", "$1", "messaging_destination_name", "(.+)"
          )
        for: 15m
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.messaging_consumer_group_name }} is rejecting messages."
          description: Run "outbox inbox parked", or search the log for "message refused". The messages have an invalid signature, are malformed or fail validation, or the handler throws NonRetryableError.

      - alert: InboxHandlersFail
        expr: |
          sum by (job, messaging_consumer_group_name) (rate(inbox_messages_total{inbox_outcome="failed"}[10m]))
          / sum by (job, messaging_consumer_group_name) (rate(inbox_messages_total[10m])) > 0.1
          unless on (job, messaging_consumer_group_name) label_replace(
            rate(outbox_delivery_attempts_total{outbox_delivery_outcome=~"retry|unreachable|dead"}[10m]) > 0,
            "messaging_consumer_group_name", "$1", "messaging_destination_name", "(.+)"
          )
        for: 15m
        labels: { severity: ticket }
        annotations:
          summary: The handlers of {{ $labels.messaging_consumer_group_name }} fail for more than a tenth of the messages.
          description: Run "outbox inbox parked". For HTTP routes and for messages that are still redelivered, the errors are in the application log.
