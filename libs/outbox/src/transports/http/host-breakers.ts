import { Logger } from '@nestjs/common';
import { logLine, monotonicMs, systemRandom } from '../../runtime/index.js';
import { FailureStreak } from '../failure-streak.js';
import type { PublishOutcome } from '../publish-outcome.js';
import { withCause } from '../publish-outcome.js';

/** The pause between probes of a failing host, and the silence after which a host counts as stalled. */
const INTERVAL_MS = 1000;
/** A stalled host gets no more requests than this at once, so that it leaves slots for other hosts. */
const MOST_STALLED_REQUESTS = 8;
const MOST_HOSTS = 1000;

interface Host {
  readonly streak: FailureStreak;
  requests: number;
  /** When the last request ended, or when the current busy period began. */
  heardAt: number;
  /** No breaker opens before this time, so that a run of bad events cannot hold up a host that has just passed a probe. */
  trustedUntil: number;
  /** The last failure, while the breaker is open. */
  outage: string | undefined;
}

/** A circuit breaker per origin, for a `url` function. Events of a failing host are deferred and spend no attempt. */
export class HostBreakers {
  private readonly hosts = new Map<string, Host>();

  constructor(private readonly delayMs: number) {}

  async send(origin: string, eventId: string, request: () => Promise<PublishOutcome>): Promise<PublishOutcome> {
    const host = this.hostOf(origin);
    const isSilent = monotonicMs() - host.heardAt >= INTERVAL_MS;
    if (host.outage !== undefined && (host.requests > 0 || !isSilent)) return deferral(host.outage, this.delayMs);
    if (isSilent && host.requests >= MOST_STALLED_REQUESTS && this.hosts.size > 1) {
      return deferral(`${origin} has not responded to ${host.requests} requests yet.`, 2 * INTERVAL_MS);
    }
    if (host.requests === 0) host.heardAt = monotonicMs();
    host.requests += 1;
    try {
      return this.judge(host, eventId, await request(), { isProbe: host.outage !== undefined && host.requests === 1 });
    } finally {
      host.requests -= 1;
      host.heardAt = monotonicMs();
    }
  }

  private judge(
    host: Host,
    eventId: string,
    outcome: PublishOutcome,
    { isProbe }: { isProbe: boolean },
  ): PublishOutcome {
    if (outcome.kind === 'delivered') {
      if (isProbe) host.trustedUntil = monotonicMs() + 2 * this.delayMs;
      host.streak.succeeded();
      host.outage = undefined;
    }
    if (outcome.kind !== 'retry' || !outcome.mayBeOutage) return outcome;
    const blame = host.streak.failed(eventId);
    if (blame !== 'receiver') return withCause({ ...outcome, mayBeOutage: false }, outcome.cause);
    if (host.streak.isOutage && monotonicMs() >= host.trustedUntil) {
      if (host.outage === undefined)
        new Logger('HttpTransport').warn(logLine('host is failing, deferring its events', { error: outcome.error }));
      host.outage = outcome.error;
    }
    return deferral(outcome.error, host.streak.isOutage ? this.delayMs : INTERVAL_MS);
  }

  /** Forgets the least recently used host. */
  private hostOf(origin: string): Host {
    const host = this.hosts.get(origin) ?? {
      streak: new FailureStreak(),
      requests: 0,
      heardAt: 0,
      trustedUntil: 0,
      outage: undefined,
    };
    this.hosts.delete(origin);
    this.hosts.set(origin, host);
    const [oldest = origin] = this.hosts.keys();
    if (this.hosts.size > MOST_HOSTS) this.hosts.delete(oldest);
    return host;
  }
}

/** The delay is jittered, so that the events of one host do not return together. */
export function deferral(reason: string, delayMs: number): PublishOutcome {
  return { kind: 'defer', reason, delayMs: Math.ceil(delayMs * (1 - systemRandom() / 2)) };
}
