import type { EntityManager } from 'typeorm';
import type { ReceivedEvent } from '../../core/event/envelope.js';
import type { HandlerAttempt } from '../../core/event/handlers.js';
import { type ApplyEvent, applyWith, type OrderChecks } from '../../core/inbox/apply-event.js';
import type { HandlerFailure, Retry } from '../../core/inbox/failure.js';
import type { GuardedHandler, InboxServices } from '../../core/inbox/guarded-handler.js';
import { orderedDigestOf } from '../../core/inbox/hold-rules.js';
import { InboundMessage, type Sender } from '../../core/inbox/inbound-message.js';
import type { InboxSource } from '../../core/inbox/inbox-source.js';
import { orderedAggregateOf } from '../../core/inbox/stale-events.js';
import { runIsolated } from '../../core/support/background.js';
import { DeliveryError, type InboxRefusedError } from '../../core/support/errors.js';
import { waitForAny } from '../../core/support/linked-signal.js';
import { describeError } from '../../core/support/log-text.js';
import { monotonicMs } from '../../core/support/timing.js';
import { type RawMessage, withExactNumbers } from '../../formats/message.js';
import { isEncodedPacket, peekHeaders, peekMessage } from '../../formats/read-message.js';
import type { AggregateQueues, Place } from './aggregate-queues.js';
import { AttemptWatch } from './attempt-watch.js';
import {
  type BrokerMessage,
  HANDOVER_MS,
  type Reservation,
  readBrokerMessage,
  type SettlementRequest,
  trySettle,
} from './broker-message.js';
import { copyInput } from './copy-input.js';
import { type Arrival, snapshotOf } from './parking/arrival.js';
import { brokerServicesOf } from './parking/failed-messages.js';
import { PoisonMessageDetector } from './poison-message-detector.js';

/** Part of `sequence`, `sequenced` and Debezium's `aggregateSequence`. */
const SEQUENCE_HINT = 'equence';

/** Calls the handlers that still have to process the message, through their guards, interceptors and pipes. */
type CallHandlers<T> = (data: unknown) => Promise<T>;

export type NoteSkip = (type: string, source: string) => void;

/**
 * Takes one broker message through all of its handlers, and then settles it with the broker. Each round has three steps:
 *
 * 1. Wait until a retry is due and, for an ordered event, until the earlier events of its aggregate have finished.
 * 2. Wait for a slot, which limits the connections in use, and call the handlers under a PoisonMessageDetector. A handler
 *    that a guard or interceptor kept from running counts as failed.
 * 3. Accept the message if every handler has settled it. Otherwise return it to the broker, or go back to step 1.
 *
 * It goes back to step 1 when a redelivery would do harm: it would reorder an aggregate, or count toward the broker's
 * delivery limit although the message is not at fault. A waiting message stays unacknowledged, so a crash does not lose it.
 * Once the application closes or the broker has taken the message back, no round begins and the message is handed over.
 */
export class RetryLoop implements Sender {
  /** One for each handler. */
  readonly messages: readonly InboundMessage[];
  readonly apply: ApplyEvent;
  /** Has the signal of the handlers without the inbox, which can outlast every attempt. Whoever calls them ends it. */
  readonly others: AttemptWatch;
  /** The first handler's inbox. Any inbox would do, because they all shut down together. */
  private readonly inbox: InboxServices;
  /** Aborts when this process should stop working on the message. */
  private readonly stopping: readonly AbortSignal[];
  private readonly poisonDetector: PoisonMessageDetector;
  private readonly attempts: AttemptWatch;
  private readonly reservation: Reservation;
  private place: Place | undefined;
  private isInOutage = false;
  private releaseSlots: (() => void)[] = [];
  /** The first request of a handler without the inbox that shares the message. */
  private othersRequest: { readonly kind: SettlementRequest; readonly delayMs: number | undefined } | undefined;
  /** The handlers that a guard or interceptor has kept this round from. That is a failure, so the message must not merely wait. */
  private stopped: readonly GuardedHandler[] = [];
  /** What the handlers get as `@Payload()`, before any of them has run. */
  private snapshot: Buffer | undefined;
  /** Set by `park()`. The body is then not parsed. */
  private refusal: Error | undefined;
  /** Resolves with whether the current round may run. */
  private turn: Promise<boolean> | undefined;

  constructor(
    private readonly broker: BrokerMessage,
    private readonly handlers: readonly [GuardedHandler, ...GuardedHandler[]],
    private readonly queues: AggregateQueues,
    /** Called if every handler ignores the message. */
    private readonly noteSkip?: NoteSkip,
    /** The inbox handlers to whose guards, interceptors or method the calling code belongs. */
    private readonly callers: () => readonly GuardedHandler[] = () => handlers,
  ) {
    this.inbox = handlers[0].inbox;
    this.stopping = this.inbox.shutdown.signalsWith(broker.revoked ?? broker.closing);
    this.attempts = new AttemptWatch(
      this.inbox,
      broker,
      applyWith((handler, event) => this.orderChecks(handler, event)),
    );
    this.others = new AttemptWatch(this.inbox, broker);
    this.apply = this.attempts.apply;
    this.messages = handlers.map((handler) => new InboundMessage(handler, this));
    this.poisonDetector = new PoisonMessageDetector(broker, handlers[0]);
    this.reservation = {
      health: this.inbox.health,
      noteRequest: (request, delayMs) => this.noteRequest(request, delayMs),
      takeSignal: () => (this.callers().length > 0 ? this.attempts : this.others).takeSignal(),
    };
  }

  /**
   * @param data what a handler gets as `@Payload()`.
   * @returns what the last call returned, after the message is settled. Undefined if there was no call.
   * @throws what the last call threw. That is never an error of a guarded handler.
   */
  async run<T>(data: unknown, callHandlers: CallHandlers<T>): Promise<T | undefined> {
    const { broker } = this;
    const endWork = this.inbox.shutdown.unfinished.begin();
    let lastCall: PromiseSettledResult<T> | undefined;
    let decision: 'accept' | 'deliver-again' | 'wait' = 'wait';
    try {
      broker.reserve?.(this.reservation);
      const exactData = this.refusal ? data : this.arrive(data);
      this.snapshot = snapshotOf(exactData);
      while (decision === 'wait' && (await this.waitForRound())) {
        const input = broker.canWait ? copyInput(exactData) : exactData;
        lastCall = await this.runRound(() => callHandlers(input));
        decision = this.decide();
        broker.setWaiting?.(decision !== 'accept');
      }
      if (decision === 'accept') await this.accept();
    } catch (error) {
      // A fault of the inbox itself must not leave the message unsettled.
      await trySettle(broker, () => broker.deliverAgain?.(HANDOVER_MS));
      throw error;
    } finally {
      this.leaveSlots();
      this.place?.leave();
      this.attempts.end();
      endWork();
    }
    if (decision === 'deliver-again') await trySettle(broker, () => broker.deliverAgain?.(this.longestDelayMs()));
    if (decision === 'wait') await trySettle(broker, () => this.handOver());
    if (lastCall?.status === 'rejected') throw lastCall.reason;
    return lastCall?.value;
  }

  /** Parks the message for each handler that has not processed it. @param event what is known of it, for the parked row. */
  park(refusal: InboxRefusedError, event?: ReceivedEvent): Promise<void> {
    this.refusal = refusal;
    // The message can hold its aggregate, so it must be parked after the earlier events and before the later ones.
    if (this.broker.canWait) this.joinQueue(event ?? peekHeaders(this.broker.raw()));
    return this.run(undefined, async () => {
      for (const message of this.messages) if (!message.hasReachedInbox) message.refuse(refusal, event);
    });
  }

  /** The pattern that `encode` has chosen need not be the event's type, so a handler that does not take it may want it. */
  get rejectsOtherTypes(): boolean {
    return this.messages.every(({ handler }) => handler.source === undefined) && isEncodedPacket(this.broker.raw());
  }

  isDue(handler: GuardedHandler): boolean {
    return this.messages.some((message) => message.handler === handler && !message.hasReachedInbox);
  }

  read(source: InboxSource | undefined): ReceivedEvent | Promise<ReceivedEvent> {
    if (this.refusal) throw this.refusal;
    return readBrokerMessage(this.broker.raw(), source);
  }

  /** An event that an InboxSource reads joins its aggregate's queue here, because its order was unknown before. */
  async waitForTurn(event: ReceivedEvent): Promise<Retry | undefined> {
    if (this.broker.canWait && this.place === undefined && this.joinQueue(event)) {
      this.turn = this.takeTurn((turn) => this.poisonDetector.suspendDuring(() => this.withoutSlots(turn)));
    }
    const hasTurn = (await this.turn) ?? true;
    const isClosing = this.broker.redelivers && this.inbox.shutdown.signal.aborted;
    if (hasTurn && !isClosing) return undefined;
    return { delayMs: HANDOVER_MS, dueAtMs: monotonicMs(), reason: 'deferral' };
  }

  async attemptOf(
    handler: GuardedHandler,
    event: ReceivedEvent,
    manager: () => EntityManager,
  ): Promise<HandlerAttempt> {
    const number = await brokerServicesOf(handler.inbox).failures.attemptNumber(manager(), handler.consumer, event.id);
    return { number, signal: this.attempts.takeSignal() };
  }

  async fail(failure: HandlerFailure, inbox: InboxServices): Promise<Retry | undefined> {
    const { failures, shutdown } = brokerServicesOf(inbox);
    const { broker } = this;
    const arrival = this.arrivalOf(failure);
    if (broker.redelivers) {
      const excused = shutdown.excuse(this.attempts.attribute(failure), broker.closing);
      return failures.decide(excused, broker.raw(), true, arrival);
    }
    // A message that can be neither parked nor redelivered is lost, which decide() logs.
    return failures.decide(failure, broker.raw(), false, arrival).catch(() => undefined);
  }

  private arrivalOf({ event }: HandlerFailure): Arrival | undefined {
    if (event === undefined || this.refusal) return undefined;
    const withGlobals = this.messages.some((message) => message.hasMetGlobalEnhancers);
    return { withGlobals, data: this.snapshot, extras: this.broker.extras?.() };
  }

  private orderChecks(handler: GuardedHandler, event: ReceivedEvent): OrderChecks {
    const heldAggregate = this.stopped.includes(handler) ? undefined : orderedDigestOf(handler, event);
    if (heldAggregate === undefined || !this.broker.mayHaveRunBefore) return { heldAggregate };
    const { failures } = brokerServicesOf(handler.inbox);
    const key = { consumer: handler.consumer, messageId: event.id };
    return { heldAggregate, admit: (manager) => failures.requireUnparked(manager, key, this.broker.raw()) };
  }

  private get retries(): readonly Retry[] {
    return this.messages.flatMap(({ retry }) => retry ?? []);
  }

  private get hasSource(): boolean {
    return this.handlers.some(({ source }) => source !== undefined);
  }

  private noteRequest(request: SettlementRequest, delayMs: number | undefined): void {
    const callers = this.callers();
    if (callers.length === 0) this.othersRequest ??= { kind: request, delayMs };
    else if (request !== 'accept') this.attempts.reject(callers);
  }

  /** Returns the data for the handlers. */
  private arrive(data: unknown): unknown {
    const { broker } = this;
    // Join the aggregate's queue on arrival, because an asynchronous guard could reorder the messages.
    if (broker.canWait) this.joinQueue(peekOrderedEvent(broker.raw()));
    return this.hasSource ? withExactNumbers(data, broker.raw().body) : data;
  }

  private joinQueue(event: ReceivedEvent | undefined): boolean {
    const isOrdered = this.handlers.some(({ ordered }) => ordered !== false);
    const aggregate = isOrdered ? orderedAggregateOf(event) : undefined;
    this.place = aggregate === undefined ? undefined : this.queues.join({ aggregate, sequence: event?.sequence });
    return this.place !== undefined;
  }

  /** Step 1. Resolves with false if no round may begin. Handlers whose retry is not due yet skip the round. */
  private async waitForRound(): Promise<boolean> {
    const [next] = this.retries.toSorted((one, other) => one.dueAtMs - other.dueAtMs);
    this.isInOutage = next?.reason === 'outage';
    this.turn = next === undefined ? this.takeTurn() : this.waitForRetry(next);
    if (!(await this.turn)) return false;
    await this.takeSlots();
    // After the broker has taken the message back, a round only serves to detect the end of an outage.
    if (this.isInOutage ? this.inbox.shutdown.signal.aborted : this.mustHandOver) return false;
    const nowMs = Math.max(monotonicMs(), next?.dueAtMs ?? 0);
    for (const message of this.messages) {
      if (message.retry !== undefined && message.retry.dueAtMs <= nowMs) message.arriveAgain();
    }
    return true;
  }

  private async waitForRetry({ dueAtMs, reason }: Retry): Promise<boolean> {
    const delayMs = Math.max(0, Math.ceil(dueAtMs - monotonicMs()));
    if (reason === 'outage') {
      // The message keeps its turn and its slot, because other messages would fail too. Retries continue even if the
      // broker has taken the message back, because they detect when the database is available again.
      const closing = this.inbox.shutdown.signalsWith(this.broker.closing);
      await waitForAny(delayMs, closing);
      return !closing.some(({ aborted }) => aborted);
    }
    this.place?.pause();
    await this.idle(waitForAny(delayMs, this.stopping));
    return this.takeTurn();
  }

  /** Waits for earlier events. Later events also check `stopping`, so they cannot overtake a handed-over event. */
  private async takeTurn(wait = (turn: Promise<void>): Promise<void> => this.idle(turn)): Promise<boolean> {
    const turn = this.place?.takeTurn();
    if (turn !== undefined) {
      this.broker.setWaiting?.(true);
      await wait(turn);
      this.broker.setWaiting?.(this.retries.length > 0);
    }
    return !this.mustHandOver;
  }

  private get mustHandOver(): boolean {
    return this.broker.redelivers && this.stopping.some(({ aborted }) => aborted);
  }

  /**
   * Waits for one slot, and takes one more for each further handler. The wait cannot be aborted: at a shutdown,
   * each message passes its slot on.
   */
  private async takeSlots(): Promise<void> {
    const [first, ...others] = this.handlers;
    const line = this.hasSource ? this.queues.sharedLine(first.consumer) : first.consumer;
    const release = await brokerServicesOf(first.inbox).slots.acquire(line, new AbortController().signal);
    if (release !== undefined) this.releaseSlots.push(release);
    this.releaseSlots.push(...others.map(({ inbox }) => brokerServicesOf(inbox).slots.occupy(line)));
  }

  private leaveSlots(): void {
    for (const release of this.releaseSlots.splice(0)) release();
  }

  /** The earlier event needs a slot in order to finish. */
  private async withoutSlots(turn: Promise<void>): Promise<void> {
    this.leaveSlots();
    await this.idle(turn);
    await this.takeSlots();
  }

  private idle(wait: Promise<void>): Promise<void> {
    return this.broker.idle?.(wait) ?? wait;
  }

  /**
   * Step 2. An interceptor can end the call while a handler still runs, and `process()` then waits for that handler. If
   * the call never reaches a handler, the message fails, unless it is a duplicate or has a type that the handler ignores.
   */
  private async runRound<T>(callHandlers: () => Promise<T>): Promise<PromiseSettledResult<T> | undefined> {
    const culpritError = await this.poisonDetector.begin(this.isInOutage);
    this.attempts.begin();
    this.stopped = [];
    this.broker.reserve?.(this.reservation);
    try {
      if (culpritError !== undefined) {
        await Promise.all(this.messages.map((message) => message.abandon(culpritError)));
        return undefined;
      }
      const [call] = await Promise.allSettled([runIsolated(callHandlers)]);
      const cause = call.status === 'rejected' ? call.reason : 'the handler was not called';
      this.stopped = this.handlers.filter((handler) => this.isDue(handler));
      await Promise.all(this.messages.map((message) => message.process(() => throwStopped(message, cause))));
      await Promise.all(this.messages.map((message) => message.confirmCommit()));
      return call;
    } finally {
      await this.poisonDetector.end();
      this.leaveSlots();
    }
  }

  /** Step 3. */
  private decide(): 'accept' | 'deliver-again' | 'wait' {
    const { retries, broker } = this;
    if (retries.length === 0) return 'accept';
    const isAtFault = retries.every(({ reason }) => reason === 'failure');
    const wouldHarm = this.place !== undefined || !isAtFault || broker.isNearDeliveryLimit;
    return broker.canWait && wouldHarm ? 'wait' : 'deliver-again';
  }

  private async accept(): Promise<void> {
    await this.poisonDetector.forgetCrashes();
    if (this.messages.every(({ outcome }) => outcome === 'ignored')) {
      this.inbox.health.countIgnored();
      this.noteSkip?.(String(this.messages[0]?.ignoredType), this.broker.raw().source);
    }
    const { broker, othersRequest } = this;
    // A redelivery runs only the handler that has asked for it, because the event is then a duplicate for the others.
    const delayMs = othersRequest?.delayMs ?? this.inbox.options.retryAfterSeconds * 1000;
    await trySettle(broker, () => {
      if (othersRequest?.kind === 'deliver-again') return broker.deliverAgain?.(delayMs);
      return othersRequest?.kind === 'discard' ? broker.discard?.() : broker.accept?.();
    });
  }

  private handOver(): void | Promise<void> {
    const { broker } = this;
    const delayMs = this.handoverDelayMs();
    return broker.handOver === undefined ? broker.deliverAgain?.(delayMs) : broker.handOver(delayMs);
  }

  /**
   * The events of an aggregate get the same delay, which keeps their order. A server that is still receiving needs a
   * delay above zero, or it would get the message back at once.
   */
  private handoverDelayMs(): number {
    if (this.place !== undefined) return this.broker.closing?.aborted ? 0 : HANDOVER_MS;
    return Math.min(HANDOVER_MS, this.longestDelayMs() || HANDOVER_MS);
  }

  private longestDelayMs(): number {
    return Math.max(0, ...this.retries.map(({ delayMs }) => delayMs));
  }
}

/** The event, if it may be ordered and has a default format. */
function peekOrderedEvent(raw: RawMessage): ReceivedEvent | undefined {
  // A text search avoids parsing unordered messages twice.
  const mayBeOrdered =
    Object.keys(raw.headers).some((name) => name.includes(SEQUENCE_HINT) || name === 'event') ||
    raw.body.includes(SEQUENCE_HINT);
  return mayBeOrdered ? (peekMessage(raw) ?? peekHeaders(raw)) : undefined;
}

export function throwStopped({ handler, stoppedBy }: InboundMessage, otherCause: unknown): never {
  const cause = stoppedBy ?? otherCause;
  throw new DeliveryError(
    `A guard or interceptor stopped the message before ${handler.where}: ${describeError(cause)}. If it is meant for HTTP, skip it when context.getType() !== 'http'. To discard a message, return early from the handler instead.`,
    cause,
  );
}
