import { Logger } from '@nestjs/common';
import type { Line, RedrivenMessage } from '../../brokers/shared/parking/hold-store.js';
import { HeldEventError } from '../../core/event/out-of-order.js';
import { runDetached } from '../../core/support/background.js';
import { ConfigurationError } from '../../core/support/errors.js';
import {
  leaveOut,
  NoHandlerError,
  type RedriveOutcome,
  type RedriveServices,
  redriveMessage,
} from './redrive-message.js';

/** The ids of redriven parked messages, by outcome. */
export interface RedriveResult {
  /** Selected messages that were processed or were duplicates. They are no longer parked. */
  readonly processed: readonly string[];
  /** Messages that stay parked: those that failed, those that a shutdown has kept from running, and those in `leftOut`. It can include a follower. */
  readonly failed: readonly string[];
  /**
   * Messages that did not run, because an earlier one holds their aggregate, or because later events may have passed them.
   * `allowOutOfOrder` runs them. Absent if there are none.
   */
  readonly leftOut?: readonly string[];
  /** How many of the messages that waited behind the selected ones were processed, and how many still wait. Absent if both are 0. */
  readonly followers?: { readonly processed: number; readonly waiting: number };
}

/**
 * Runs the messages of one redrive, discard or release, and then those that waited behind them. It reads one message at a
 * time, because the bodies may not fit in memory, and because another operator can remove any of them.
 *
 * Two runs can work on one line. Each begins a message only after the previous one has committed, and the inbox record makes
 * the slower run find a duplicate.
 */
export class RedriveRun {
  private readonly processed: string[] = [];
  private readonly failed: string[] = [];
  private readonly leftOut: string[] = [];
  private readonly followers = { processed: 0, waiting: 0 };
  /** The selected messages that have not had their turn. */
  private readonly pending: Set<string>;
  /** The lines that this run has worked on and could not finish, by consumer and digest. */
  private readonly unfinished = new Map<string, Line>();

  /** @param allowOutOfOrder applies only to the selected messages. */
  constructor(
    private readonly services: RedriveServices,
    selected: readonly string[] = [],
    private readonly allowOutOfOrder = false,
  ) {
    this.pending = new Set(selected);
  }

  /** @returns how many of them were processed. */
  async runSelected(): Promise<number> {
    for (const id of this.pending) {
      if (this.isStopping) break;
      const message = await this.services.holds.read(id);
      if (message === undefined) {
        this.pending.delete(id);
        continue;
      }
      const outcome = await this.run(message);
      if (message.line !== undefined && outcome !== 'left out' && !message.isBehind)
        await this.continueLine(message.line, message);
    }
    if (this.isStopping) for (const id of this.pending) this.failed.push(id);
    return this.processed.length;
  }

  async continueLines(lines: readonly Line[]): Promise<void> {
    for (const line of lines) this.unfinished.set(keyOf(line), line);
    for (const line of lines) await this.continueLine(line);
  }

  async finish(): Promise<RedriveResult> {
    const { processed, failed, leftOut, followers } = this;
    // The work has committed, so an outage must not hide its result. Health reports what is still held.
    for (const line of this.unfinished.values())
      followers.waiting += await this.services.holds.countUntried(line).catch(() => 0);
    return {
      processed,
      failed,
      ...(leftOut.length > 0 && { leftOut }),
      ...(followers.processed + followers.waiting > 0 && { followers }),
    };
  }

  /** What is left at a shutdown stays parked in its order. */
  private get isStopping(): boolean {
    return this.services.handlers.inbox.shutdown.signal.aborted;
  }

  /** Runs the messages at the front of a line, up to one that has failed and is not selected, or that stays there after its turn. */
  private async continueLine(line: Line, justRun?: RedrivenMessage): Promise<void> {
    const { holds } = this.services;
    let last = justRun;
    let next = await holds.next(line);
    while (next && (next.isUntried || this.pending.has(next.id)) && !this.isStopping) {
      if (next.messageId === last?.messageId) break;
      last = next;
      await this.run(last).catch((error: unknown) => this.stopWithoutHandler(error));
      next = await holds.next(line, last.id);
    }
    if (next === undefined) this.unfinished.delete(keyOf(line));
    else this.unfinished.set(keyOf(line), line);
  }

  private async run(message: RedrivenMessage): Promise<RedriveOutcome> {
    const { id } = message;
    const isSelected = this.pending.has(id);
    const isAllowed = isSelected && this.allowOutOfOrder;
    const outcome =
      message.isBehind && !isAllowed
        ? leaveOut(message, new HeldEventError())
        : await runDetached(() => redriveMessage(message, this.services, isAllowed));
    this.pending.delete(id);
    if (outcome === 'gone' && (await this.services.holds.read(id))?.messageId === message.messageId) {
      throw new ConfigurationError(
        `parked message ${id} is not visible in its handler's transaction. Give the role of that transaction a policy to select and update the inbox's failed messages.`,
      );
    }
    if (outcome === 'done') {
      await this.services.holds.removeRedriven(message);
      if (isSelected) this.processed.push(id);
      else this.followers.processed += 1;
    }
    if (outcome === 'failed' || outcome === 'left out') this.failed.push(id);
    if (outcome === 'left out') this.leftOut.push(id);
    return outcome;
  }

  /** The action itself has succeeded. The follower stays first in its line, for an application that has its handler. */
  private stopWithoutHandler(error: unknown): undefined {
    if (!(error instanceof NoHandlerError)) throw error;
    new Logger('Inbox').warn(error.message);
    return undefined;
  }
}

function keyOf({ digest, consumer }: Line): string {
  return digest + consumer;
}
