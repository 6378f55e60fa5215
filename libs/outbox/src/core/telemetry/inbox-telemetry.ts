import {
  type Attributes,
  type Context,
  type Counter,
  context,
  type Histogram,
  type Link,
  type ObservableResult,
  type Span,
  SpanKind,
  trace,
} from '@opentelemetry/api';
import type { EventHeaders } from '../event/envelope.js';
import { HeldEventError } from '../event/out-of-order.js';
import { InboxConflictError, InboxRefusedError, InboxUnavailableError } from '../support/errors.js';
import { monotonicMs, wallClockMs } from '../support/timing.js';
import {
  ATTRIBUTES,
  DURATION_BUCKETS,
  emitSpanOf,
  endSpan,
  errorTypeOf,
  isRecording,
  isTracing,
  libraryMeter,
  SAME_TRACE_MAX_AGE_MS,
  SYSTEM,
  startSpan,
  traceHeadersOf,
} from './instrumentation.js';

const OUTCOMES = ['processed', 'duplicate', 'held', 'conflict', 'refused', 'unavailable', 'failed'] as const;
type InboxOutcome = (typeof OUTCOMES)[number];

/** The metrics and spans of one inbox. Create it after the application has set up the OpenTelemetry SDK. */
export class InboxTelemetry {
  private readonly duration: Histogram;
  private readonly consumed: Counter;
  private readonly messages: Counter;
  private readonly parkedMessages: Counter;
  private readonly reusedSequences: Counter;
  private readonly hasMetrics: boolean;
  private stopObserving: (() => void) | undefined;

  constructor() {
    const meter = libraryMeter();
    this.hasMetrics = isRecording(meter);
    this.duration = meter.createHistogram('messaging.process.duration', {
      unit: 's',
      description: 'Processing time of a message from the inbox insert to the commit, for all outcomes.',
      advice: { explicitBucketBoundaries: DURATION_BUCKETS },
    });
    this.consumed = meter.createCounter('messaging.client.consumed.messages', {
      unit: '{message}',
      description: 'Messages that reached a consumer.',
    });
    this.messages = meter.createCounter('inbox.messages', {
      unit: '{message}',
      description: `Messages by outcome: ${OUTCOMES.join(', ')}.`,
    });
    this.parkedMessages = meter.createCounter('inbox.parked.messages', {
      unit: '{message}',
      description: 'Messages parked for an operator to redrive or discard.',
    });
    this.reusedSequences = meter.createCounter('inbox.reused.sequences', {
      unit: '{message}',
      description:
        'New events with a sequence that the consumer had already reached, as after a restore of the producer.',
    });
  }

  /** Exports the counters as 0. An alert on an increase would miss a series that first appears with the value 1. */
  beginAtZero(consumers: readonly string[]): void {
    for (const consumer of consumers) {
      for (const outcome of OUTCOMES) this.messages.add(0, attributesOf(consumer, outcome));
      this.parkedMessages.add(0, { [ATTRIBUTES.consumer]: consumer });
      this.reusedSequences.add(0, { [ATTRIBUTES.consumer]: consumer });
    }
  }

  /** Runs the processing of a message in its span, and counts how it ended. */
  async processing<R extends { readonly outcome: 'processed' | 'duplicate' }>(
    message: Processing,
    work: () => Promise<R>,
  ): Promise<R> {
    const span = isTracing() ? startProcessSpan(message) : undefined;
    const startedAt = monotonicMs();
    const finish = (outcome: InboxOutcome, errorType?: string): void => {
      if (this.hasMetrics) this.recordMessage(message.consumer, (monotonicMs() - startedAt) / 1000, outcome, errorType);
      if (span === undefined) return;
      span.setAttribute(ATTRIBUTES.inboxOutcome, outcome);
      endSpan(span, errorType);
    };
    try {
      const result = await (span === undefined ? work() : context.with(trace.setSpan(context.active(), span), work));
      finish(result.outcome);
      return result;
    } catch (error) {
      if (error instanceof HeldEventError) finish('held');
      else finish(outcomeOf(error), errorTypeOf(error));
      throw error;
    }
  }

  /**
   * Runs a batch in a span that links to the emit of each event, and counts it after the commit. The dispatcher reports its
   * duration, as that of the publish.
   *
   * @param work returns how many of the events were new.
   */
  async processingBatch(
    consumer: string,
    events: readonly Processing['event'][],
    work: () => Promise<number>,
  ): Promise<void> {
    const span = isTracing() ? startBatchSpan(consumer, events) : undefined;
    try {
      const processed = await (span === undefined ? work() : context.with(trace.setSpan(context.active(), span), work));
      this.consumed.add(events.length, operationOf(consumer));
      this.messages.add(processed, attributesOf(consumer, 'processed'));
      this.messages.add(events.length - processed, attributesOf(consumer, 'duplicate'));
      if (span !== undefined) endSpan(span);
    } catch (error) {
      if (span !== undefined) endSpan(span, errorTypeOf(error));
      throw error;
    }
  }

  /** Counts a message that was rejected before processing. */
  refused(consumer: string, error: unknown): void {
    this.messages.add(1, attributesOf(consumer, outcomeOf(error)));
  }

  /** Reports the number that `read` returns until the application closes. */
  observeIgnored(read: () => number): void {
    const counter = libraryMeter().createObservableCounter('inbox.ignored.messages', {
      unit: '{message}',
      description: 'Broker messages that were skipped because no handler subscribes to their type.',
    });
    const observe = (result: ObservableResult): void => result.observe(read());
    counter.addCallback(observe);
    this.stopObserving = () => counter.removeCallback(observe);
  }

  onApplicationShutdown(): void {
    this.stopObserving?.();
  }

  reusedSequence(consumer: string): void {
    this.reusedSequences.add(1, { [ATTRIBUTES.consumer]: consumer });
  }

  parked(consumer: string): void {
    this.parkedMessages.add(1, { [ATTRIBUTES.consumer]: consumer });
  }

  private recordMessage(consumer: string, seconds: number, outcome: InboxOutcome, errorType?: string): void {
    const operation = operationOf(consumer);
    const failed = errorType === undefined ? operation : { ...operation, [ATTRIBUTES.errorType]: errorType };
    this.duration.record(seconds, { ...failed, [ATTRIBUTES.inboxOutcome]: outcome });
    this.consumed.add(1, failed);
    this.messages.add(1, attributesOf(consumer, outcome));
  }
}

function operationOf(consumer: string): Attributes {
  return {
    [ATTRIBUTES.system]: SYSTEM,
    [ATTRIBUTES.operationName]: 'process',
    [ATTRIBUTES.operationType]: 'process',
    [ATTRIBUTES.consumer]: consumer,
  };
}

function attributesOf(consumer: string, outcome: InboxOutcome): Attributes {
  return { [ATTRIBUTES.consumer]: consumer, [ATTRIBUTES.inboxOutcome]: outcome };
}

function outcomeOf(error: unknown): InboxOutcome {
  if (error instanceof InboxConflictError) return 'conflict';
  if (error instanceof InboxRefusedError) return 'refused';
  return error instanceof InboxUnavailableError ? 'unavailable' : 'failed';
}

interface Processing {
  readonly consumer: string;
  readonly event: {
    readonly id: string;
    readonly type: string;
    readonly headers?: EventHeaders | undefined;
    readonly createdAt?: Date | undefined;
  };
}

type Origin = Pick<Processing['event'], 'headers' | 'createdAt'>;

/** Kept beside the events, so that a handler gets the headers that the sender sent. */
const origins = new WeakMap<object, Origin>();

/** Gives an event without a trace of its own that of `origin`, such as the request that stored it. */
export function traceThrough(event: Processing['event'], origin: Origin): void {
  if (emitSpanOf(event.headers) === undefined) origins.set(event, origin);
}

/** Runs `work` in the trace in which a handler of this event alone would run. */
export function inTraceOf<T>(event: Processing['event'], work: () => T): T {
  return isTracing() ? context.with(relationOf(event).parent, work) : work();
}

/** The trace headers for an event that `cause` leads to: its trace while it is recent, otherwise the active one. */
export function traceHeadersAfter(cause: Processing['event']): EventHeaders | undefined {
  return inTraceOf(cause, () => traceHeadersOf(context.active()));
}

/** A recent message is processed in the trace in which its event was emitted; an older one is linked with it. */
function startProcessSpan({ consumer, event }: Processing): Span {
  const { parent, links } = relationOf(origins.get(event) ?? event);
  const attributes = { ...operationOf(consumer), [ATTRIBUTES.messageId]: event.id, [ATTRIBUTES.eventType]: event.type };
  return startSpan(`process ${consumer}`, { kind: SpanKind.CONSUMER, attributes, links }, parent);
}

function startBatchSpan(consumer: string, events: readonly Processing['event'][]): Span {
  const links = events.flatMap(({ headers }) => emitSpanOf(headers) ?? []).map((emitSpan) => ({ context: emitSpan }));
  const attributes = { ...operationOf(consumer), [ATTRIBUTES.batchCount]: events.length };
  return startSpan(`process ${consumer}`, { kind: SpanKind.CONSUMER, attributes, links });
}

/** Chooses the parent and links. A span may already be active, such as that of the request that brought the message. */
function relationOf({ headers, createdAt }: Origin): { readonly parent: Context; readonly links: Link[] } {
  const surrounding = context.active();
  const emitSpan = emitSpanOf(headers);
  if (emitSpan === undefined) return { parent: surrounding, links: [] };
  const active = trace.getSpanContext(surrounding);
  const isRecent = createdAt === undefined || wallClockMs() - createdAt.getTime() <= SAME_TRACE_MAX_AGE_MS;
  if (!isRecent || active?.traceId === emitSpan.traceId) return { parent: surrounding, links: [{ context: emitSpan }] };
  return {
    parent: trace.setSpanContext(surrounding, emitSpan),
    links: active === undefined ? [] : [{ context: active }],
  };
}
