import { Logger } from '@nestjs/common';
import { describeError, NonRetryableError } from '../../errors/index.js';
import { logLine } from '../../runtime/index.js';
import type { FailedMessageKey, FailedMessageStore } from '../../store/inbox/index.js';
import { peekMessage } from '../sources/read-message.js';
import type { BrokerMessage } from './broker-message.js';
import { contentId } from './parking/parked-identity.js';
import { SharedLock } from './shared-lock.js';

/** Marks that a message may leave behind. The first can be a neighbour's fault; the second is its own. */
const MAX_MARKS = 2;
const MARK_TEXT = 'The handler has started. If this row stays, the process ended before the handler did.';

/** What the messages of one inbox share. */
export class CrashGuard {
  readonly lock = new SharedLock();
  hasSeenCrash = false;

  constructor(readonly store: FailedMessageStore) {}
}

/**
 * Finds a broker message that kills the process, before the broker's delivery limit drops it together with its neighbours.
 * A dying process records nothing, so the evidence is a mark that is written before the handlers run and removed after them.
 *
 * First delivery: the message runs without a mark, which costs no statement.
 * Redelivered:    it runs with a mark, beside other messages.
 * One mark left:  it runs with a second mark, and alone.
 * Two marks left: it is parked.
 *
 * Each culprit uses up deliveries of the messages behind it. So once a crash has been seen, a message that is near the delivery
 * limit is parked without running. While the database is unavailable a message runs unmarked, and fails by itself.
 */
export class CrashWatch {
  /** Until its handlers have run once in this process. */
  private isSuspect: boolean;
  /** Set from the attempt to write the mark until it has been removed. */
  private mark: FailedMessageKey | undefined;
  private unlock: (() => void) | undefined;

  constructor(
    private readonly guard: CrashGuard,
    private readonly broker: BrokerMessage,
    private readonly consumer: string,
  ) {
    this.isSuspect = broker.mayHaveRunBefore === true;
  }

  /** Resolves when the handlers may run, or with the error with which to park the message instead. Call `end()` either way. */
  async begin(): Promise<NonRetryableError | undefined> {
    const { lock, store } = this.guard;
    if (!this.isSuspect) {
      this.unlock = await lock.acquire('shared');
      return undefined;
    }
    const mark = { consumer: this.consumer, messageId: `running:${contentId(this.broker.raw())}` };
    const isAlone = ((await ignoringOutage(store.attemptsOf(mark))) ?? 0) > 0;
    this.unlock = await lock.acquire(isAlone ? 'exclusive' : 'shared');
    this.mark = mark;
    const marks = (await ignoringOutage(store.count({ ...mark, eventType: undefined, error: MARK_TEXT }))) ?? 1;
    // Unless it is alone, an earlier mark can be that of a duplicate that is running.
    return this.judge(isAlone ? marks - 1 : 0);
  }

  async end(): Promise<void> {
    this.isSuspect = false;
    await this.release();
  }

  /** Takes the message out of the watch while it waits for others between `begin()` and `end()`. */
  async suspendDuring(wait: () => Promise<void>): Promise<void> {
    await this.release();
    await wait();
    await this.begin();
  }

  private async release(): Promise<void> {
    if (this.mark !== undefined && (await ignoringOutage(this.guard.store.forget(this.mark))) !== undefined) {
      this.mark = undefined;
    }
    this.unlock?.();
    this.unlock = undefined;
  }

  private judge(crashes: number): NonRetryableError | undefined {
    if (crashes > 0) {
      this.guard.hasSeenCrash = true;
      const raw = this.broker.raw();
      const fields = { source: raw.source, message: peekMessage(raw)?.id, times: crashes };
      new Logger('Inbox').error(logLine('a process ended while it handled this message', fields));
    }
    if (crashes >= MAX_MARKS) {
      return new NonRetryableError(
        'The process ended repeatedly while it handled this message, the last time with no other one running. Fix the cause before you redrive it.',
      );
    }
    if (this.guard.hasSeenCrash && this.broker.isNearDeliveryLimit) {
      return new NonRetryableError(
        "The process has been crashing, and this message is near the broker's delivery limit. It may be sound. Redrive it when the crashes are fixed.",
      );
    }
    return undefined;
  }
}

async function ignoringOutage(query: Promise<number>): Promise<number | undefined> {
  try {
    return await query;
  } catch (error) {
    new Logger('Inbox').debug(logLine('could not mark a redelivered message', { error: describeError(error) }));
    return undefined;
  }
}
