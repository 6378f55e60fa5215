import type { Logger } from '@nestjs/common';
import type { DataSource } from 'typeorm';
import { onDestroy } from '../../core/database/on-destroy.js';
import { ConnectionError } from '../../core/support/errors/runtime-errors.js';
import { logLine } from '../../core/support/runtime/log-line.js';
import { waitFor } from '../../core/support/runtime/wait.js';
import type { Reading, ReadingStore } from './reading-store.js';
import { FencedOffError, type WalPrefixes, WalReader } from './wal-reader.js';
import { WalStream } from './wal-stream.js';

export interface WalReadingParts {
  readonly dataSource: DataSource;
  readonly store: ReadingStore;
  readonly connection: string | undefined;
  readonly leaseMs: number;
  readonly prefixes: WalPrefixes;
  readonly logger: Logger;
  readonly onQueued: (destinations: readonly string[]) => void;
  /** Told when something was read, or the server has said that there is nothing. */
  readonly onRead: () => void;
  /** Looks after the slot; asked now and then. */
  readonly look: () => Promise<void>;
}

/** How long it is quiet before the position is noted, so that it becomes known what has been read. */
const QUIET_MS = 500;
/** Then it is noted twice: once to remember where everything was read, once to have passed that place. */
const NOTES_WHEN_QUIET = 2;
const LOOK_EVERY_MS = 10_000;

/** One turn at reading, from connecting to the slot until the connection ends, another takes over, or it is told to stop. */
export class WalReading {
  private readonly ended = new AbortController();
  private readonly reader: WalReader;
  private stream: WalStream | undefined;
  /** What reads and what notes the position take turns. */
  private turn: Promise<void> = Promise.resolve();
  private failure: unknown;
  private notesLeft = NOTES_WHEN_QUIET;

  constructor(
    private readonly reading: Reading,
    private readonly parts: WalReadingParts,
  ) {
    this.reader = new WalReader(
      reading,
      parts.store,
      parts.prefixes,
      {
        onQueued: (destinations, events) => {
          if (events > 0) this.notesLeft = NOTES_WHEN_QUIET;
          if (destinations.length > 0) parts.onQueued(destinations);
        },
        onGone: (ids) =>
          parts.logger.error(
            logLine('events were deleted from the event log before they were read', { ids: ids.join(',') }),
          ),
        onPassedOver: (problems) => {
          for (const problem of problems) {
            parts.logger.error(
              logLine('an event in the WAL was skipped; its content is in the audit log', { problem }),
            );
          }
        },
        onProgress: (position) => this.stream?.confirm(position),
        onFailed: (error) => this.fail(error),
      },
      this.ended.signal,
    );
  }

  /** @throws whatever ended it, unless it was told to stop or another process reads now. */
  async run(stop: AbortSignal): Promise<void> {
    const end = (): void => this.ended.abort();
    stop.addEventListener('abort', end, { once: true });
    if (stop.aborted) end();
    const unregister = onDestroy(this.parts.dataSource, end);
    try {
      const { slot, position } = this.reading;
      this.stream = await WalStream.open(
        this.parts.dataSource,
        { slot, position, connection: this.parts.connection, timeoutMs: this.parts.leaseMs },
        {
          onChange: (change, state) => this.inTurn(() => this.reader.read(change, state)),
          onIdle: (lsn) => {
            this.reader.passBy(lsn);
            this.parts.onRead();
          },
        },
      );
      void this.stream.ended.then((reason) => this.fail(reason));
      await this.lookAfter();
    } finally {
      stop.removeEventListener('abort', end);
      unregister();
      this.ended.abort();
      await this.turn;
      await this.reader.settled;
      await this.stream?.close();
    }
    if (this.failure !== undefined && !(this.failure instanceof FencedOffError)) throw this.failure;
  }

  /** Renews the lease and notes the position while nothing comes, until the reading ends. */
  private async lookAfter(): Promise<void> {
    let lookedMsAgo = LOOK_EVERY_MS; // soon after the beginning: a first start may have something left to do
    while (!this.ended.signal.aborted) {
      await waitFor(QUIET_MS, this.ended.signal);
      await this.inTurn(async () => {
        const isQuiet = this.reader.hasMoved && this.reader.notedMsAgo >= QUIET_MS && this.notesLeft > 0;
        if (!isQuiet && this.reader.notedMsAgo < this.parts.leaseMs / 3) return;
        await this.reader.queue();
        this.notesLeft -= 1;
      });
      lookedMsAgo += QUIET_MS;
      if (lookedMsAgo < LOOK_EVERY_MS) continue;
      lookedMsAgo = 0;
      await this.parts.look();
    }
  }

  /** Never rejects: what fails ends the reading, and nothing that comes later is taken. */
  private inTurn(work: () => Promise<void>): Promise<void> {
    this.turn = this.turn.then(async () => {
      if (this.ended.signal.aborted) return;
      try {
        await work();
      } catch (error) {
        this.fail(error);
      }
    });
    return this.turn;
  }

  private fail(reason: unknown): void {
    if (!this.ended.signal.aborted)
      this.failure = reason ?? new ConnectionError('the connection to the replication slot was closed');
    this.ended.abort();
  }
}
