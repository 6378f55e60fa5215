import { setMaxListeners } from 'node:events';
import { type BeforeApplicationShutdown, HttpException, Logger, type OnApplicationShutdown } from '@nestjs/common';
import type { DataSource } from 'typeorm';
import { finishCancelRequests } from '../database/finish-cancel-requests.js';
import { UnfinishedWork } from '../support/background.js';
import { InboxRefusedError, InboxUnavailableError } from '../support/errors.js';
import { describeError, logLine } from '../support/log-text.js';
import { monotonicMs, waitFor } from '../support/timing.js';
import type { HandlerFailure } from './failure.js';
import type { ResolvedInboxOptions } from './inbox-options.js';

/** Bounds the wait for other modules, in case one of them waits for the message that is being held. */
const LONGEST_HOLD_MS = 15_000;

/**
 * The inbox's part in the application's shutdown.
 *
 * Running: handlers start, and their failures count.
 * Stopping, from `stop()` on: a broker message that can be redelivered starts no handler, and no failure costs an attempt.
 */
export class InboxShutdown implements BeforeApplicationShutdown, OnApplicationShutdown {
  /** Broker handlers and hooks that are running. */
  readonly unfinished = new UnfinishedWork();
  private readonly logger = new Logger('Inbox');
  private readonly stopping = new AbortController();
  private readonly modulesDestroyed = new AbortController();
  private readonly signalsAfterGrace = new WeakMap<AbortSignal, AbortSignal>();

  constructor(
    private readonly options: Pick<ResolvedInboxOptions, 'shutdownGraceMs' | 'retryAfterSeconds'>,
    private readonly dataSource?: DataSource,
  ) {
    setMaxListeners(0, this.stopping.signal, this.modulesDestroyed.signal); // each waiting message listens
  }

  /** Aborts when shutdown begins. */
  get signal(): AbortSignal {
    return this.stopping.signal;
  }

  /** The signal of the shutdown, and the given one of a server or channel. */
  signalsWith(other: AbortSignal | undefined): readonly AbortSignal[] {
    return other === undefined ? [this.signal] : [this.signal, other];
  }

  /** Returns a signal that aborts `shutdownGraceMs` after the given one. */
  afterGrace(stopping: AbortSignal): AbortSignal {
    const known = this.signalsAfterGrace.get(stopping);
    if (known !== undefined) return known;
    const over = new AbortController();
    this.signalsAfterGrace.set(stopping, over.signal);
    const begin = (): void => void setTimeout(() => over.abort(), this.options.shutdownGraceMs).unref();
    if (stopping.aborted) begin();
    else stopping.addEventListener('abort', begin);
    return over.signal;
  }

  /** Begins the shutdown, and waits up to `shutdownGraceMs` for running handlers, hooks and cancel requests. */
  async stop(): Promise<void> {
    this.stopping.abort();
    const deadlineMs = monotonicMs() + this.options.shutdownGraceMs;
    const count = await this.unfinished.finish(this.options.shutdownGraceMs);
    if (count > 0) this.logger.warn(logLine('shutting down with unfinished handlers or hooks', { count }));
    if (this.dataSource) await finishCancelRequests(this.dataSource, deadlineMs - monotonicMs());
  }

  beforeApplicationShutdown(): void {
    this.modulesDestroyed.abort();
  }

  /** Waits again, because messages of a broker that cannot redeliver still start handlers and hooks during shutdown. */
  onApplicationShutdown(): Promise<void> {
    return this.stop();
  }

  /** Resolves when every module has run its `onModuleDestroy`, after which broker connections close. */
  untilModulesAreDestroyed(): Promise<void> {
    return waitFor(LONGEST_HOLD_MS, this.modulesDestroyed.signal);
  }

  /**
   * Reports a handler's failure during shutdown as unavailability, which costs no attempt: what the handler needs may be
   * closed already. A deliberate rejection stays as it is.
   *
   * @param closing of the message's server, which a standalone microservice closes before its modules.
   */
  excuse(failure: HandlerFailure, closing?: AbortSignal): HandlerFailure {
    const { error, handler, event, isFromHandler } = failure;
    const isStopping = this.signal.aborted || closing?.aborted;
    if (!isStopping || !isFromHandler || isDeliberate(error)) return failure;
    const fields = { consumer: handler.consumer, message: event?.id, error: describeError(error) };
    this.logger.warn(logLine('handler failed during shutdown, the attempt does not count', fields));
    const unavailable = new InboxUnavailableError(
      `consumer "${handler.consumer}" is shutting down. Deliver the event again later.`,
      this.options.retryAfterSeconds,
      error,
    );
    return { ...failure, error: unavailable };
  }
}

function isDeliberate(error: unknown): boolean {
  if (error instanceof HttpException) return error.getStatus() < 500;
  return error instanceof InboxRefusedError || error instanceof InboxUnavailableError;
}
