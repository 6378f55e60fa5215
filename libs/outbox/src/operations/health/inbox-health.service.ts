import type { ConsumerHealth } from '../../core/inbox/consumer-health.js';

/** The state of the consumers of this process. */
export interface InboxHealth {
  /**
   * `down` when a server is not receiving, a broker consumer's database has failed again on a retry, or a handler has
   * stalled. `degraded` when the last event of any consumer, such as an HTTP route, met a database outage.
   */
  readonly status: 'up' | 'degraded' | 'down';
  /** One line for each problem. */
  readonly reasons: readonly string[];
  /** Messages that were skipped since startup because no handler subscribes to their type. */
  readonly ignored: number;
}

/** Reports whether the consumers of this process are making progress. */
export class InboxHealthService {
  constructor(private readonly consumers: ConsumerHealth) {}

  /** Returns the last known state, without contacting the database or a broker. */
  check(): InboxHealth {
    const { problems, warnings, ignored } = this.consumers;
    if (problems.length > 0) return { status: 'down', reasons: [...new Set([...problems, ...warnings])], ignored };
    return { status: warnings.length > 0 ? 'degraded' : 'up', reasons: warnings, ignored };
  }
}
