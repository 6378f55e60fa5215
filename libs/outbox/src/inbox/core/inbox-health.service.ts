import type { ConsumerHealth } from './consumer-health.js';

/** The state of the broker consumers of this process. */
export interface InboxHealth {
  /** `down` when a server is not receiving, a consumer cannot use its database, or a handler has stalled. */
  readonly status: 'up' | 'down';
  /** One line for each problem. */
  readonly reasons: readonly string[];
  /** Messages that were skipped since startup because no handler subscribes to their type. */
  readonly ignored: number;
}

/** Reports whether the broker consumers of this process are making progress. */
export class InboxHealthService {
  constructor(private readonly consumers: ConsumerHealth) {}

  /** Returns the last known state, without contacting the database or a broker. */
  check(): InboxHealth {
    const { problems, ignored } = this.consumers;
    return { status: problems.length === 0 ? 'up' : 'down', reasons: problems, ignored };
  }
}
