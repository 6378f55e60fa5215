import { setTimeout as wait } from 'node:timers/promises';
import pg from 'pg';

/** The default `databaseTimeoutMs`. Shorter timers run in real time. */
const SHORTEST_SKIPPED_MS = 30_000;
const POLL_INTERVAL_MS = 5;

const BLOCKED_BACKENDS = `select pid from pg_stat_activity
  where datname = current_database() and wait_event_type = 'Lock' and pg_blocking_pids(pid) <> '{}'`;

/** With two members that node-postgres does not declare. */
type Client = pg.Client & { readonly readyForQuery?: boolean; readonly processID?: number };

/** A wait that a SkippingClock can skip, unlike those of `node:timers/promises`. */
export function sleep(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}

/**
 * Lets tests reach the default deadlines at once. Whenever every PostgreSQL client of the process is idle or waits for a
 * lock, the next long `setTimeout()` fires. No time passes during a statement, so a busy machine gives the same results.
 */
export class SkippingClock {
  /** The total time that has been skipped. */
  nowMs = 0;
  private readonly timers = new Map<unknown, { readonly dueMs: number; readonly fire: () => void }>();
  private readonly clients = new Set<Client>();
  private requests = 0;
  private isStopped = false;
  private readonly restorers = [this.patchTimers(), this.patchClients('connect'), this.patchClients('query')];
  private readonly skipping = this.skipWhenIdle();

  private constructor(private readonly observer: pg.Client) {}

  static async start(databaseUrl: string): Promise<SkippingClock> {
    const observer = new pg.Client(databaseUrl);
    await observer.connect();
    return new SkippingClock(observer);
  }

  async stop(): Promise<void> {
    this.isStopped = true;
    await this.skipping;
    for (const restore of this.restorers) restore();
    await this.observer.end();
  }

  private async skipWhenIdle(): Promise<void> {
    while (!this.isStopped) {
      const { requests } = this;
      const wasIdle = this.timers.size > 0 && (await this.isIdle());
      await wait(POLL_INTERVAL_MS);
      // Let the application finish steps that take a few iterations of the event loop.
      for (let turn = 0; wasIdle && turn < 10; turn += 1) await new Promise(setImmediate);
      if (wasIdle && requests === this.requests) this.fireNext();
    }
  }

  private async isIdle(): Promise<boolean> {
    const busy = [...this.clients].filter((client) => !client.readyForQuery && !client.connection.stream.destroyed);
    if (busy.length === 0) return true;
    const { rows } = await this.observer.query(BLOCKED_BACKENDS);
    return busy.every(({ processID }) => rows.some(({ pid }) => pid === processID));
  }

  private fireNext(): void {
    const [next] = [...this.timers.values()].sort((a, b) => a.dueMs - b.dueMs);
    this.nowMs = next?.dueMs ?? this.nowMs;
    next?.fire();
  }

  private patchTimers(): () => void {
    const real = { setTimeout, clearTimeout };
    const clear = (timer: NodeJS.Timeout): void => {
      this.timers.delete(timer);
      real.clearTimeout(timer);
    };
    const set = (callback: (...args: unknown[]) => void, ms = 0, ...args: unknown[]): NodeJS.Timeout => {
      if (ms < SHORTEST_SKIPPED_MS) return real.setTimeout(callback, ms, ...args);
      const fire = (): void => {
        clear(timer);
        callback(...args);
      };
      const timer = real.setTimeout(fire, ms);
      timer.refresh = () => {
        this.timers.set(timer, { dueMs: this.nowMs + ms, fire });
        return timer;
      };
      return timer.refresh();
    };
    Object.assign(globalThis, { setTimeout: set, clearTimeout: clear });
    return () => Object.assign(globalThis, real);
  }

  private patchClients(method: 'connect' | 'query'): () => void {
    const real = pg.Client.prototype[method];
    const noteRequest = (client: Client): void => {
      if (client === this.observer) return;
      this.clients.add(client);
      this.requests += 1;
    };
    Reflect.set(pg.Client.prototype, method, function (this: Client, ...args: unknown[]) {
      noteRequest(this);
      return Reflect.apply(real, this, args);
    });
    return () => Reflect.set(pg.Client.prototype, method, real);
  }
}
