import { ConflictException, type OnApplicationShutdown } from '@nestjs/common';
import type { ManualChange } from '../core/manual-changes/manual-change.js';
import { describeError } from '../core/support/errors/describe-error.js';
import { runDetached } from '../core/support/runtime/detached.js';
import type { ReplayFilter, ReplayService } from '../operations/replay/replay.service.js';

/** A replay that somebody started from the page. */
export interface ReplayProgress {
  readonly by: string;
  readonly reason: string;
  readonly queued: number;
  readonly total: number;
  readonly state: 'running' | 'done' | 'stopped' | 'failed';
  readonly error: string | undefined;
}

/**
 * Replays longer than a request lasts, one at a time. It dies with the process; what was queued until then is sent, and the
 * record of the operation says how much that was.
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
   * @returns as soon as the first part is queued.
   * @throws ConflictException while another one runs; ConfigurationError as ReplayService does, and nothing is queued then.
   */
  async start(
    filter: ReplayFilter,
    change: ManualChange,
    limits: { readonly perSecond: number | undefined; readonly atMost: number },
  ): Promise<ReplayProgress> {
    if (this.running !== undefined)
      throw new ConflictException('A replay is already running. Wait for it to finish, or stop it.');
    this.stopping = new AbortController();
    const { signal } = this.stopping;
    let progress: ReplayProgress = { ...change, queued: 0, total: 0, state: 'running', error: undefined };
    const update = (changes: Partial<ReplayProgress>): void => {
      progress = { ...progress, ...changes };
      // One that selected nothing was none.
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
        // Before the first part it is the answer to the request.
        if (progress.queued === 0) throw error;
        update({ state: 'failed', error: describeError(error) });
      },
    );
    this.running = replay.finally(() => {
      this.running = undefined;
    });
    this.running.catch(() => undefined); // whoever waits for `replay` below gets it
    await Promise.race([first, replay]);
    return progress;
  }

  /** Ends it after the part that is being queued. @returns false when none runs. */
  stop(): boolean {
    this.stopping.abort();
    return this.running !== undefined;
  }

  async onApplicationShutdown(): Promise<void> {
    this.stopping.abort();
    // Its failure was told to whoever started it.
    await this.running?.catch(() => undefined);
  }
}
