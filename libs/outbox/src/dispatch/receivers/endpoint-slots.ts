import type { Receiver } from '../../store/destinations/index.js';
import type { Endpoint } from '../../transports/index.js';
import { receiversOf } from './visit.js';

/**
 * Shares the concurrent calls of one process among endpoints. An endpoint gets another call only while it has fewer than are
 * still free, both on its host and in total. However many endpoints are slow, they leave as much free as each of them holds.
 */
export class EndpointSlots {
  private readonly byEndpoint = new Map<string, number>();
  private readonly byHost = new Map<string, number>();
  private calls = 0;
  private readonly waiters: (() => void)[] = [];

  constructor(private readonly maxCalls: number) {}

  callsTo({ label }: Endpoint): number {
    return this.byEndpoint.get(label) ?? 0;
  }

  /** How many more calls can start to the endpoint, or to any endpoints of its host. */
  room(endpoint: Endpoint, kind: Receiver['kind']): number {
    const free = Math.min(this.maxCalls - this.calls, endpoint.maxCallsToHost - (this.byHost.get(endpoint.host) ?? 0));
    return Math.max(0, kind === 'host' ? free : Math.ceil((free - this.callsTo(endpoint)) / 2));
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
