import { Logger } from '@nestjs/common';
import { logLine } from '../support/log-text.js';
import { monotonicMs } from '../support/timing.js';

/** An outage is forgotten if no further message fails within this time after the retry was due. */
const OUTAGE_EXPIRY_MS = 120_000;

const MAX_LISTED_EVENTS = 10;

export interface ServerState {
  readonly state: 'up' | 'down';
  readonly reason?: string;
  /** Messages that the server itself settled because no handler subscribes to their type. */
  readonly ignored?: number;
}

/** A cause of an unhealthy status. Only the reason can quote an error. */
interface Finding {
  readonly condition: 'not receiving' | 'database' | 'stalled' | 'blocked' | 'lost commit';
  readonly reason: string;
}

interface Outage {
  readonly reason: string;
  readonly firstRetryAt: number;
  readonly lastFailureAt: number;
  readonly expiresAt: number;
}

/** A consumer's last event was rejected because of a database outage. */
interface Refusal {
  readonly reason: string;
  readonly expiresAt: number;
}

/** Collects what keeps the consumers of this process from making progress. */
export class ConsumerHealth {
  /** One line for each aggregate that a parked message holds, as last read. */
  heldAggregates: readonly string[] = [];
  private readonly logger = new Logger('Inbox');
  private readonly servers: { readonly name: string; readonly read: () => ServerState }[] = [];
  private readonly outages = new Map<string, Outage>();
  private readonly refusals = new Map<string, Refusal>();
  private readonly stalls = new Set<{ readonly handler: string }>();
  private readonly blocks = new Set<{ readonly reason: string; readonly downAt: number }>();
  private readonly lostCommits = new Set<{ readonly consumer: string; readonly eventId: string }>();
  private ignoredByInbox = 0;

  constructor(private readonly stalledAfterMs: number) {}

  watch(name: string, read: () => ServerState): void {
    this.servers.push({ name, read });
  }

  /** Reports the handler as stalled after `stalledAfterMs`, until the returned function is called. */
  watchForStall(handler: string): () => void {
    const stall = { handler };
    const timer = setTimeout(() => {
      this.stalls.add(stall);
      this.logger.error(logLine('handler stalled', { handler, afterMs: this.stalledAfterMs }));
    }, this.stalledAfterMs).unref();
    return () => {
      clearTimeout(timer);
      this.stalls.delete(stall);
    };
  }

  /** Reports a warning, and a problem after `stalledAfterMs`, until the returned function is called. */
  reportBlocked(reason: string): () => void {
    const block = { reason, downAt: monotonicMs() + this.stalledAfterMs };
    this.blocks.add(block);
    return () => this.blocks.delete(block);
  }

  /** A broker message is held in this process until the database is available. */
  databaseFailed(consumer: string, reason: string, retryInMs: number): void {
    const now = monotonicMs();
    const firstRetryAt = this.currentOutages().get(consumer)?.firstRetryAt ?? now + retryInMs;
    const expiresAt = now + retryInMs + OUTAGE_EXPIRY_MS;
    this.outages.set(consumer, { reason, firstRetryAt, lastFailureAt: now, expiresAt });
  }

  /** Records that an event failed because of a database outage, on any protocol. */
  databaseRefused(consumer: string, reason: string, retryInMs: number): void {
    this.refusals.set(consumer, { reason, expiresAt: monotonicMs() + retryInMs + OUTAGE_EXPIRY_MS });
  }

  /** Records that the inbox insert succeeded. `outages` stays, because storing the handler's failure may still fail. */
  handlerReached(consumer: string): void {
    this.refusals.delete(consumer);
  }

  databaseResponded(consumer: string): void {
    this.outages.delete(consumer);
    this.refusals.delete(consumer);
  }

  /** Reports an event that was acknowledged but not committed, until the returned function is called. */
  commitLost(consumer: string, eventId: string): () => void {
    const loss = { consumer, eventId };
    this.lostCommits.add(loss);
    return () => this.lostCommits.delete(loss);
  }

  countIgnored(): void {
    this.ignoredByInbox += 1;
  }

  get isWaitingForDatabase(): boolean {
    return this.currentOutages().size > 0;
  }

  get ignored(): number {
    return this.servers.reduce((sum, { read }) => sum + (read().ignored ?? 0), this.ignoredByInbox);
  }

  /** A database failure is a problem only when a retry has failed too; a single deadlock is routine. */
  get problems(): readonly Finding[] {
    const servers = this.servers.flatMap(({ name, read }) => {
      const { state, reason = 'not receiving' } = read();
      return state === 'down' ? [`${name}: ${reason}`] : [];
    });
    const outages = [...this.currentOutages()]
      .filter(([, { firstRetryAt, lastFailureAt }]) => lastFailureAt >= firstRetryAt)
      .map(([consumer, { reason }]) => describeOutage(consumer, reason));
    const stalls = [...this.stalls].map(
      ({ handler }) => `${handler} has not finished a message within ${this.stalledAfterMs} ms`,
    );
    const blocks = [...this.blocks].filter(({ downAt }) => downAt <= monotonicMs()).map(({ reason }) => reason);
    return [
      ...findings('not receiving', servers),
      ...findings('database', outages),
      ...findings('stalled', stalls),
      ...findings('blocked', blocks),
    ];
  }

  /** Consumers whose last event met a database outage, lost commits, blocked consumers and held aggregates. */
  get warnings(): readonly Finding[] {
    const refusals = [...withoutExpired(this.refusals)].map(([consumer, { reason }]) =>
      describeOutage(consumer, reason),
    );
    const losses = [...this.lostCommits]
      .slice(0, MAX_LISTED_EVENTS)
      .map(
        ({ consumer, eventId }) =>
          `consumer "${consumer}" acknowledged event ${eventId}, but its commit failed. Redrive the parked message`,
      );
    const blocks = [...[...this.blocks].map(({ reason }) => reason), ...this.heldAggregates];
    return [...findings('database', refusals), ...findings('lost commit', losses), ...findings('blocked', blocks)];
  }

  private currentOutages(): ReadonlyMap<string, Outage> {
    return withoutExpired(this.outages);
  }
}

function findings(condition: Finding['condition'], reasons: readonly string[]): Finding[] {
  return reasons.map((reason) => ({ condition, reason }));
}

function withoutExpired<T extends { readonly expiresAt: number }>(byConsumer: Map<string, T>): ReadonlyMap<string, T> {
  for (const [consumer, { expiresAt }] of byConsumer) if (expiresAt < monotonicMs()) byConsumer.delete(consumer);
  return byConsumer;
}

function describeOutage(consumer: string, reason: string): string {
  return `consumer "${consumer}" cannot use its database: ${reason}`;
}
