import { ConflictException, type OnApplicationShutdown } from '@nestjs/common';
import type { ManualChange } from '../core/manual-changes/manual-change.js';
import { runDetached } from '../core/support/background.js';
import type {
  ReplayFilter,
  ReplayOptions,
  ReplayProgress,
  ReplayService,
} from '../operations/replay/replay.service.js';

/**
 * Runs one replay at a time in the background. Its progress is in the database, where every process can read it and stop it. If
 * this process ends, the events queued so far are still sent.
 */
export class ReplayRun implements OnApplicationShutdown {
  private readonly closing = new AbortController();
  private readonly running = new Set<Promise<unknown>>();
  private isStarting = false;

  constructor(private readonly replays: ReplayService) {}

  /**
   * @returns as soon as the first batch is queued.
   * @throws ConflictException while another one runs; ConfigurationError as ReplayService does, and nothing is queued then.
   */
  async start(filter: ReplayFilter, change: ManualChange, options: ReplayOptions): Promise<ReplayProgress> {
    if (this.isStarting) throw alreadyRunning();
    this.isStarting = true;
    try {
      if ((await this.replays.progress())?.state === 'running') throw alreadyRunning();
      return await this.queueFirstBatch(filter, change, options);
    } finally {
      this.isStarting = false;
    }
  }

  async onApplicationShutdown(): Promise<void> {
    this.closing.abort();
    await Promise.all(this.running);
  }

  /** A later failure rejects nothing. The progress reports it. */
  private queueFirstBatch(filter: ReplayFilter, change: ManualChange, options: ReplayOptions): Promise<ReplayProgress> {
    return new Promise((resolve, reject) => {
      const onProgress = (queued: number, total: number): void =>
        resolve({ ...change, queued, total, state: queued < total ? 'running' : 'done' });
      const watched = { ...options, isWatched: true, signal: this.closing.signal, onProgress };
      const replay: Promise<unknown> = runDetached(() => this.replays.replay(filter, change, watched))
        .then(() => onProgress(0, 0), reject)
        .finally(() => this.running.delete(replay));
      this.running.add(replay);
    });
  }
}

function alreadyRunning(): ConflictException {
  return new ConflictException('A replay is already running. Wait for it to finish, or stop it.');
}
