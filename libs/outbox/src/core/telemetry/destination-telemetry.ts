import {
  type Attributes,
  type Counter,
  context,
  type Histogram,
  ROOT_CONTEXT,
  type Span,
  SpanKind,
  trace,
} from '@opentelemetry/api';
import type { EventEnvelope } from '../event/envelope.js';
import { monotonicMs } from '../support/timing.js';
import {
  ATTRIBUTES,
  DURATION_BUCKETS,
  emitSpanOf,
  endSpan,
  isRecording,
  isTracing,
  libraryMeter,
  SAME_TRACE_MAX_AGE_MS,
  SYSTEM,
  startSpan,
} from './instrumentation.js';

/** The values of the `outbox.delivery.outcome` attribute. */
const OUTCOMES = ['delivered', 'retry', 'defer', 'unreachable', 'dead'] as const;
type AttemptOutcome = (typeof OUTCOMES)[number];

/** A transport's result for one event. */
interface PublishResult {
  readonly outcome: { readonly kind: AttemptOutcome | 'held' };
  readonly isUnclassified: boolean;
}

/** The metrics and spans of publishing to one destination. */
export class DestinationTelemetry {
  private readonly duration: Histogram;
  private readonly sent: Counter;
  private readonly attempts: Counter;
  private readonly lost: Counter;
  private readonly unclassifiedErrors: Counter;
  private readonly operation: Attributes;
  private readonly hasMetrics: boolean;

  /** @param attributes identify the destination. */
  constructor(private readonly attributes: Attributes) {
    this.operation = {
      ...attributes,
      [ATTRIBUTES.system]: SYSTEM,
      [ATTRIBUTES.operationName]: 'publish',
      [ATTRIBUTES.operationType]: 'send',
    };
    const meter = libraryMeter();
    this.hasMetrics = isRecording(meter);
    this.duration = meter.createHistogram('messaging.client.operation.duration', {
      unit: 's',
      description: 'Duration of one transport call, with one event or a batch.',
      advice: { explicitBucketBoundaries: DURATION_BUCKETS },
    });
    this.sent = meter.createCounter('messaging.client.sent.messages', {
      unit: '{message}',
      description: 'Events handed to the transport.',
    });
    this.attempts = meter.createCounter('outbox.delivery.attempts', {
      unit: '{attempt}',
      description: 'Delivery attempts by outcome: delivered, retry, defer, unreachable or dead.',
    });
    this.lost = meter.createCounter('outbox.lease.lost', {
      unit: '{delivery}',
      description: 'Outcomes that could not be written because another dispatcher had taken the delivery over.',
    });
    this.unclassifiedErrors = meter.createCounter('outbox.unclassified.errors', {
      unit: '{error}',
      description: 'Failures that a transport threw instead of classifying them.',
    });
    this.beginAtZero();
  }

  /** Runs a call of the transport, which must not reject, in the span of its event, or of each event of a batch. */
  async publishing<A extends PublishResult>(
    attempts: readonly PublishAttempt[],
    call: () => Promise<readonly A[]>,
  ): Promise<readonly A[]> {
    const spans = isTracing() ? attempts.map((one) => startPublishSpan(one, this.operation)) : [];
    const [only] = spans;
    const startedAt = monotonicMs();
    // An instrumented client's spans can have only one parent, so a batch sets none.
    const results = await (only !== undefined && spans.length === 1
      ? context.with(trace.setSpan(ROOT_CONTEXT, only), call)
      : call());
    if (this.hasMetrics) this.recordCall((monotonicMs() - startedAt) / 1000, results);
    for (const [index, span] of spans.entries()) {
      const result = results[index];
      span.setAttribute(ATTRIBUTES.outcome, result?.outcome.kind ?? 'held');
      endSpan(span, result && failureTypeOf(result));
    }
    return results;
  }

  attempted(outcome: AttemptOutcome, count: number): void {
    if (count > 0) this.attempts.add(count, { ...this.attributes, [ATTRIBUTES.outcome]: outcome });
  }

  leaseLost(count: number): void {
    if (count > 0) this.lost.add(count, this.attributes);
  }

  unclassified(count: number): void {
    if (count > 0) this.unclassifiedErrors.add(count, this.attributes);
  }

  private recordCall(seconds: number, results: readonly PublishResult[]): void {
    const counts = new Map<string | undefined, number>();
    for (const result of results) {
      if (result.outcome.kind === 'held') continue;
      const errorType = failureTypeOf(result);
      counts.set(errorType, (counts.get(errorType) ?? 0) + 1);
    }
    if (counts.size === 0) return;
    // The call as a whole has failed only when it delivered nothing.
    const [firstError] = counts.keys();
    this.duration.record(seconds, this.operationWith(counts.has(undefined) ? undefined : firstError));
    for (const [errorType, count] of counts) this.sent.add(count, this.operationWith(errorType));
  }

  private operationWith(errorType: string | undefined): Attributes {
    return errorType === undefined ? this.operation : { ...this.operation, [ATTRIBUTES.errorType]: errorType };
  }

  /** Exports the counters as 0. An alert on an increase would miss a series that first appears with the value 1. */
  private beginAtZero(): void {
    for (const outcome of OUTCOMES) this.attempts.add(0, { ...this.attributes, [ATTRIBUTES.outcome]: outcome });
    this.lost.add(0, this.attributes);
    this.unclassifiedErrors.add(0, this.attributes);
  }
}

/** The `error.type` of a result. Deferred and held events are not failures. */
function failureTypeOf({ outcome: { kind }, isUnclassified }: PublishResult): string | undefined {
  if (isUnclassified) return 'unclassified';
  return kind === 'delivered' || kind === 'defer' || kind === 'held' ? undefined : kind;
}

interface PublishAttempt {
  /** Milliseconds since the delivery was written, by the database's clock. */
  readonly ageMs: number;
  /** Whether the delivery has failed before, perhaps without spending an attempt. */
  readonly hasFailed?: boolean;
  readonly event: {
    readonly envelope: Pick<EventEnvelope, 'id' | 'type' | 'headers'>;
    readonly attempt: number;
    readonly redrives: number;
  };
}

/**
 * The first attempt of a recent event joins the emit's trace. Any other attempt starts a new trace that links to the
 * emit. The span kind is CLIENT, because the message carries the context of the emit, not of the publish.
 */
function startPublishSpan({ ageMs, hasFailed, event }: PublishAttempt, operation: Attributes): Span {
  const { id, type, headers } = event.envelope;
  const emitSpan = emitSpanOf(headers);
  const isRecent = event.attempt === 1 && !hasFailed && event.redrives === 0 && ageMs <= SAME_TRACE_MAX_AGE_MS;
  const parent = emitSpan !== undefined && isRecent ? trace.setSpanContext(ROOT_CONTEXT, emitSpan) : ROOT_CONTEXT;
  return startSpan(
    `publish ${operation[ATTRIBUTES.destination]}`,
    {
      kind: SpanKind.CLIENT,
      attributes: {
        ...operation,
        [ATTRIBUTES.messageId]: id,
        [ATTRIBUTES.eventType]: type,
        [ATTRIBUTES.attempt]: event.attempt,
      },
      links: emitSpan === undefined || isRecent ? [] : [{ context: emitSpan }],
    },
    parent,
  );
}
