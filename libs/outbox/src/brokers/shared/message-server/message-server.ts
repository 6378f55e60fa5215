import { setMaxListeners } from 'node:events';
import { type CustomTransportStrategy, type MessageHandler, Server } from '@nestjs/microservices';
import { lastValueFrom } from 'rxjs';
import { peekJson } from '../../../core/event/json.js';
import { runDetached } from '../../../core/support/background.js';
import { withDeadline } from '../../../core/support/deadline.js';
import { ConfigurationError } from '../../../core/support/errors.js';
import { LinkedSignal } from '../../../core/support/linked-signal.js';
import { describeError, logLine } from '../../../core/support/log-text.js';
import { warnAboutVersions } from '../../../core/support/optional-packages.js';
import { untilAborted } from '../../../core/support/timing.js';
import { declaredType } from '../../../formats/declared-type.js';
import type { NestHandler } from '../nest-servers/message-handler-group.js';
import { type Routing, type Supervisor, UNREADABLE } from '../routing/routing.js';
import { SkippedTypes } from '../routing/skipped-types.js';
import { Workload } from '../workload.js';
import { type ConsumedMessage, MessageContext, type Settlement } from './message-context.js';
import type { MessageServerLimits } from './message-server-options.js';
import { type Activity, ServerActivities } from './server-activities.js';
import { WildcardHandlers } from './wildcard-handlers.js';

/** The redelivery delay after a handler failed without specifying one. */
const REDELIVERY_MS = 5000;
/** This delay is longer, because only a deployment or an operator can make the message readable. */
const UNREADABLE_REDELIVERY_MS = 60_000;
const CLOSE_TIMEOUT_MS = 30_000;
/** Leaves time to repeat a renewal that failed. */
const RENEWALS_PER_TIMEOUT = 3;
const PROCESSING = 'processing messages';

/** The parts of a message that select its handler and are passed to it. */
export interface ReadMessage {
  /** Undefined unless it has a non-empty event type. */
  readonly type: string | undefined;
  /** Its stream, subject or queue. */
  readonly place: string;
  /** The first pattern that has a handler is used. */
  readonly patterns: readonly string[];
  /** What the handler gets by `@Payload()`. */
  readonly data: unknown;
}

export interface WildcardSyntax {
  isUsedIn(pattern: string): boolean;
  matches(pattern: string, place: string): boolean;
}

/** Whether a server is consuming. */
export interface MessageServerHealth {
  /** `down` when the server is not listening, its requests to the broker fail or time out, or its handlers have stalled. */
  readonly state: 'up' | 'down';
  /** Why it is down. */
  readonly reason?: string;
  /** Messages acknowledged since startup because no handler subscribes to their event type. */
  readonly ignored: number;
}

/**
 * A NestJS microservice server for a broker with acknowledgements. A message is acknowledged only when its handlers
 * succeeded, or when it has an event type that no handler subscribes to. While it runs or waits for its turn it is renewed,
 * so the broker does not redeliver it. A server without any handler does not start.
 */
export abstract class MessageServer extends Server implements CustomTransportStrategy {
  /** Without this flag, Nest would report a handler's error and swallow it. */
  override readonly propagatesEventHandlerErrors: boolean = true;
  /** Set if the broker's names can have wildcards. */
  protected readonly wildcardSyntax: WildcardSyntax | undefined;
  private readonly stopping = new AbortController();
  private readonly stopped = new AbortController();
  private readonly activities = new ServerActivities(this.logger);
  private readonly workload: Workload;
  private readonly wildcardHandlers = new WildcardHandlers();
  private readonly skippedTypes = new SkippedTypes();
  private inboxSupervisor: Supervisor | undefined;
  private receiving: Promise<unknown> | undefined;
  private stallTimer: NodeJS.Timeout | undefined;
  private ignored = 0;

  protected constructor(protected readonly limits: MessageServerLimits) {
    super();
    warnAboutVersions('@nestjs/microservices');
    this.workload = new Workload(limits.concurrency);
    setMaxListeners(0, this.closing); // each activity and each waiting message listens
    this.initializeSerializer({});
    this.initializeDeserializer({});
  }

  /** Registers a handler. Nest calls it for each pattern of each controller. */
  override addHandler(
    pattern: unknown,
    callback: MessageHandler,
    isEventHandler?: boolean,
    extras?: Record<string, unknown>,
  ): void {
    super.addHandler(pattern, callback, isEventHandler, extras);
    // Only the supervisor can tell whether Nest's NATS server already calls a handler with wildcards.
    if (this.inboxSupervisor === undefined) return;
    if (typeof pattern !== 'string' || !(pattern === UNREADABLE || this.wildcardSyntax?.isUsedIn(pattern))) return;
    // NestHandler is Nest's MessageHandler without the types of its arguments.
    this.wildcardHandlers.add(pattern, { call: callback as NestHandler, extras }, isEventHandler === true);
  }

  /** @internal InboxModule calls it before any handler is added. */
  attachSupervisor(supervisor: Supervisor): Routing {
    this.inboxSupervisor = supervisor;
    const syntax = this.wildcardSyntax;
    return {
      isPlace: async (pattern) => typeof pattern === 'string' && this.readsPlace(pattern),
      isOnlyPlace: (pattern) => this.readsOnly(pattern),
      yieldsTo: (pattern, other) =>
        syntax !== undefined && !syntax.isUsedIn(other) && syntax.matches(String(pattern), other),
    };
  }

  /** Calls back when the broker is ready for consuming, or with the error that prevents it. */
  async listen(callback: (error?: unknown) => void): Promise<void> {
    try {
      await runDetached(() => this.startReceiving());
    } catch (error) {
      callback(error);
      return;
    }
    callback();
  }

  /** Stops receiving and aborts the `signal` of every message. InboxModule calls it before other modules close. */
  stopReceiving(): void {
    this.stopping.abort();
    clearTimeout(this.stallTimer);
  }

  /** Stops receiving, waits up to 30 seconds for running handlers, and disconnects. */
  async close(): Promise<void> {
    this.stopReceiving();
    await this.receiving;
    await withDeadline('A handler', CLOSE_TIMEOUT_MS, this.workload.untilEmpty(), this.stopped.signal).catch(() => {
      if (!this.workload.isEmpty) this.logger.warn('closing with unfinished messages; the broker will redeliver them');
    });
    this.stopped.abort();
    await this.disconnect();
  }

  /** The current state. Sends no request to the broker. */
  health(): MessageServerHealth {
    const isListening = this.receiving !== undefined && !this.closing.aborted;
    const reason = isListening ? this.activities.problem : 'the server is not listening';
    const { ignored } = this;
    return reason === undefined ? { state: 'up', ignored } : { state: 'down', reason, ignored };
  }

  on(): never {
    throw new ConfigurationError(`${this.constructor.name} has no events to listen to.`);
  }

  /** Connects and returns the activities that receive messages. Their steps must end promptly when `closing` aborts. */
  protected abstract open(): Promise<readonly Activity[]>;

  /** Restarts the broker's redelivery timeout for every unsettled message. */
  protected abstract renew(): Promise<void>;

  /** How long the broker waits before it redelivers a message that is neither settled nor renewed. */
  protected abstract redeliveryTimeoutMs(): number;

  protected abstract disconnect(): Promise<void>;

  /** Whether the pattern selects a stream, subject or queue of this server. Undefined if that is not known. */
  protected async readsPlace(_pattern: string): Promise<boolean | undefined> {
    return undefined;
  }

  /** Whether this pattern covers every stream, subject or queue that the server reads. */
  protected async readsOnly(_pattern: string): Promise<boolean> {
    return true;
  }

  /** Aborts when the server starts closing. */
  protected get closing(): AbortSignal {
    return this.stopping.signal;
  }

  /** Waits until more messages may be received, and returns how many. Rejects when the server starts closing. */
  protected async capacity(): Promise<number> {
    const capacity = await untilAborted(this.workload.capacity(), this.closing, () => 0);
    this.closing.throwIfAborted();
    return capacity;
  }

  /**
   * Processes and settles a message in its turn. Resolves with whether it was acknowledged; never rejects.
   *
   * @param predecessor the result of `take()` for an earlier message. If false, this message is released unprocessed.
   */
  protected take(
    message: ConsumedMessage,
    read: ReadMessage,
    settlement: Settlement,
    predecessor?: Promise<boolean>,
  ): Promise<boolean> {
    return this.workload.add(async (idle) => {
      // The message has its own signal, because many clients never remove their listener from it.
      const closing = new LinkedSignal([this.closing]);
      const context = new MessageContext(message, settlement, closing.signal, (wait) =>
        idle(wait).then(() => this.noteProgress()),
      );
      this.noteProgress();
      try {
        if ((await predecessor) === false || this.closing.aborted) await context.deliverAgain(0);
        else await runDetached(() => this.callHandlers(read, context));
      } catch (error) {
        const phrase = context.isSettled ? 'message failed during or after settlement' : 'message not processed';
        this.logger.error(logLine(phrase, { source: message.source, error: describeError(error) }));
        await context.deliverAgain(REDELIVERY_MS).catch(() => undefined); // the broker's timeout redelivers it
      }
      closing.unlink();
      this.noteProgress();
      return context.wasConfirmed();
    }, predecessor);
  }

  private async startReceiving(): Promise<void> {
    if (this.messageHandlers.size === 0) {
      throw new ConfigurationError(
        `${this.constructor.name} has no handler. List each class that has an @EventPattern in the "controllers" of a module that the application imports.`,
      );
    }
    const receivers = await this.open();
    await this.inboxSupervisor?.verifyPatterns().catch(async (error: unknown) => {
      await this.disconnect();
      throw error;
    });
    this.receiving = Promise.all(receivers.map((receiver) => this.activities.repeat(receiver, this.closing)));
    const renewal: Activity = {
      name: 'renewing received messages',
      step: () => this.renew(),
      intervalMs: () => this.redeliveryTimeoutMs() / RENEWALS_PER_TIMEOUT,
    };
    void this.activities.repeat(renewal, this.stopped.signal);
  }

  /** Calls the handlers of the first exact pattern or, without one, those of `unreadable` and of all matching wildcards. */
  private startHandlers({ patterns, place, data }: ReadMessage, context: MessageContext): unknown[] {
    const shared = this.wildcardHandlers.patterns;
    const exact = patterns.find((pattern) => this.messageHandlers.has(pattern) && !shared.includes(pattern));
    const ofPlace = shared.filter((one) => this.wildcardSyntax?.matches(one, place));
    if (exact !== undefined) {
      this.inboxSupervisor?.noteBypassed([place, ...ofPlace], context);
      // Nest calls the other handlers of a pattern along with the first.
      return [this.messageHandlers.get(exact)?.(data, context)];
    }
    const matching = shared
      .filter((one) => patterns.includes(one) || ofPlace.includes(one))
      .filter((one) => !this.inboxSupervisor?.isLeftToNest(one));
    const supervised = this.inboxSupervisor?.receive(matching, data, context);
    if (supervised !== undefined) return [supervised];
    return this.wildcardHandlers.unchained(matching).map(async (call) => call(data, context));
  }

  private async callHandlers(read: ReadMessage, context: MessageContext): Promise<void> {
    const calls = this.startHandlers(read, context).map(async (result) =>
      lastValueFrom(this.transformToObservable(await result), { defaultValue: undefined }),
    );
    if (calls.length > 0) {
      await Promise.allSettled(calls); // so that a failure does not release a message that is still in use
      await Promise.all(calls);
      await context.accept();
    } else if (read.type !== undefined) {
      const { source } = context.getMessage();
      if (this.inboxSupervisor) this.inboxSupervisor.noteSkip(read.type, source);
      else this.skippedTypes.note(read.type, source);
      await context.accept();
      this.ignored += 1;
    } else {
      this.logger.error(
        logLine('message has no event type and stays in the broker; add the pattern "unreadable" to an inbox handler', {
          source: context.getMessage().source,
        }),
      );
      await context.deliverAgain(UNREADABLE_REDELIVERY_MS);
    }
  }

  private noteProgress(): void {
    if (this.closing.aborted) return;
    const { stalledAfterMs } = this.limits;
    this.activities.succeeded(PROCESSING);
    clearTimeout(this.stallTimer);
    this.stallTimer = setTimeout(() => {
      if (this.workload.isRunning)
        this.activities.failed(PROCESSING, `no handler has finished for ${stalledAfterMs} ms`);
    }, stalledAfterMs).unref();
  }
}

/**
 * Lists the patterns that can select a handler: the event type, then the stream, subject or queue (`place`), and last
 * `unreadable`, so that the inbox can park a message that is not an event.
 */
export function readParts(
  { body, headers }: ConsumedMessage,
  typeHeader: string | undefined,
  place: string,
): ReadMessage {
  const type = nonBlank(typeHeader);
  const parsed = parse(body);
  const structured = typeOf(parsed);
  const declared = type ?? declaredType(headers, parsed);
  const patterns = [type, structured, place, declared].filter((one) => one !== undefined);
  return {
    type: declared,
    place,
    patterns: [...patterns, UNREADABLE],
    data: type === undefined && structured !== undefined ? dataOf(parsed) : parsed,
  };
}

function parse(body: Buffer): unknown {
  const text = body.toString('utf8');
  const parsed = peekJson(text);
  return parsed === undefined ? text : parsed; // the inbox reports invalid JSON later
}

function typeOf(value: unknown): string | undefined {
  if (typeof value !== 'object' || value === null || !('specversion' in value) || !('type' in value)) return undefined;
  return nonBlank(value.type);
}

function nonBlank(type: unknown): string | undefined {
  return typeof type === 'string' && type.trim() !== '' ? type : undefined;
}

function dataOf(event: unknown): unknown {
  return (event as { data?: unknown }).data;
}
