import type { Endpoint } from '../../transport/transport.js';
import type { Receiver } from './receiver-store.js';
import { receiversOf } from './visit.js';

/** The part of each limit that only the first call of an endpoint may use. */
const RESERVED_SHARE = 1 / 4;

/**
 * Shares the concurrent calls of one process among endpoints, within a total and a limit per host. An endpoint without a call
 * gets any free slot. It gets further ones only while it has fewer than twice the free slots outside the reserve. One endpoint
 * thus holds at most half of a limit, and slow ones leave the reserve to the others.
 */
export class EndpointSlots {
  private readonly byEndpoint = new Map<string, number>();
  private readonly byHost = new Map<string, number>();
  private calls = 0;
  private readonly waiters: (() => void)[] = [];

  constructor(private readonly maxCalls: number) {}

  private callsTo({ label }: Endpoint): number {
    return this.byEndpoint.get(label) ?? 0;
  }

  /** How many more calls can start to the endpoint, or to any endpoints of its host. */
  room(endpoint: Endpoint, kind: Receiver['kind']): number {
    const limits = [
      { most: this.maxCalls, used: this.calls },
      { most: endpoint.maxCallsToHost, used: this.byHost.get(endpoint.host) ?? 0 },
    ];
    const free = Math.max(0, Math.min(...limits.map(({ most, used }) => most - used)));
    if (kind === 'host') return free;
    const spare = Math.min(...limits.map(({ most, used }) => most - used - Math.ceil(most * RESERVED_SHARE)));
    const held = this.callsTo(endpoint);
    // Each further call adds one to `held` and takes one from `spare`.
    const further = Math.ceil((2 * spare - held) / 3);
    return Math.max(further, held === 0 ? Math.min(1, free) : 0);
  }

  /** The receiver whose calls leave no room for one more to this endpoint, if any. */
  busyReceiver(endpoint: Endpoint): Receiver | undefined {
    if (this.room(endpoint, 'endpoint') > 0) return undefined;
    const [host, itself] = receiversOf(endpoint);
    return this.callsTo(endpoint) > 0 ? itself : host;
  }

  take(endpoint: Endpoint): void {
    this.count(endpoint, 1);
  }

  release(endpoint: Endpoint): void {
    this.count(endpoint, -1);
    for (const wake of this.waiters.splice(0)) wake();
  }

  /** Resolves when the next call ends. */
  nextRelease(): Promise<void> {
    return new Promise((resolve) => this.waiters.push(resolve));
  }

  private count({ label, host }: Endpoint, change: number): void {
    this.calls += change;
    add(this.byEndpoint, label, change);
    add(this.byHost, host, change);
  }
}

function add(counts: Map<string, number>, key: string, change: number): void {
  const count = (counts.get(key) ?? 0) + change;
  if (count === 0) counts.delete(key);
  else counts.set(key, count);
}
