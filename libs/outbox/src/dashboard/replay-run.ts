import { ConflictException, type OnApplicationShutdown } from '@nestjs/common';
import type { ManualChange } from '../core/manual-changes/manual-change.js';
import { runDetached } from '../core/support/background.js';
import { describeError } from '../core/support/log-text.js';
import type { ReplayFilter, ReplayOptions, ReplayService } from '../operations/replay/replay.service.js';

interface ReplayProgress {
  readonly by: string;
  readonly reason: string;
  readonly queued: number;
  readonly total: number;
  readonly state: 'running' | 'done' | 'stopped' | 'failed';
  readonly error: string | undefined;
}

/**
 * Runs one replay at a time in the background. If the process ends, the events queued so far are still sent, and the
 * audit log has their number.
 */
export class ReplayRun implements OnApplicationShutdown {
  private progress: ReplayProgress | undefined;
  private stopping = new AbortController();
  private running: Promise<unknown> | undefined;

  constructor(private readonly replays: ReplayService) {}

  current(): ReplayProgress | undefined {
    return this.progress;
  }

  /**
   * @returns as soon as the first batch is queued.
   * @throws ConflictException while another one runs; ConfigurationError as ReplayService does, and nothing is queued then.
   */
  async start(
    filter: ReplayFilter,
    change: ManualChange,
    limits: Pick<ReplayOptions, 'perSecond' | 'atMost' | 'allowOutOfOrder'>,
  ): Promise<ReplayProgress> {
    if (this.running !== undefined)
      throw new ConflictException('A replay is already running. Wait for it to finish, or stop it.');
    this.stopping = new AbortController();
    const { signal } = this.stopping;
    let progress: ReplayProgress = { ...change, queued: 0, total: 0, state: 'running', error: undefined };
    const update = (changes: Partial<ReplayProgress>): void => {
      progress = { ...progress, ...changes };
      // A replay that matched nothing is not shown.
      if (progress.total > 0) this.progress = progress;
    };
    let onFirst: () => void = () => undefined;
    const first = new Promise<void>((resolve) => {
      onFirst = resolve;
    });
    const onProgress = (queued: number, total: number): void => {
      update({ queued, total });
      onFirst();
    };
    const replay = runDetached(() => this.replays.replay(filter, change, { ...limits, signal, onProgress })).then(
      (queued) => update({ queued, state: signal.aborted ? 'stopped' : 'done' }),
      (error: unknown) => {
        // An error before the first batch fails the request.
        if (progress.queued === 0) throw error;
        update({ state: 'failed', error: describeError(error) });
      },
    );
    this.running = replay.finally(() => {
      this.running = undefined;
    });
    this.running.catch(() => undefined); // the race below reports the rejection
    await Promise.race([first, replay]);
    return progress;
  }

  /** Stops the replay after the current batch. @returns false if none is running. */
  stop(): boolean {
    this.stopping.abort();
    return this.running !== undefined;
  }

  async onApplicationShutdown(): Promise<void> {
    this.stopping.abort();
    // `start()` has already reported a failure.
    await this.running?.catch(() => undefined);
  }
}
