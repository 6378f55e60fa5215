import type { Endpoint } from '../../transport/transport.js';
import type { Receiver } from './receiver-store.js';

/** A receiver that a call goes to, as the database described it before the call. */
export interface Visit {
  readonly receiver: Receiver;
  /** Undefined for the destination itself. */
  readonly endpoint: Endpoint | undefined;
  /** The call has the lease on the probe of its open circuit breaker. */
  readonly isProbe: boolean;
  /** An acceptance would be news. It is cleared when one has been recorded. */
  isFailing: boolean;
}

export function destinationReceiver(name: string): Receiver {
  return { kind: 'destination', key: '', name };
}

/** The host and the endpoint itself. */
export function receiversOf({ host, label }: Endpoint): readonly [host: Receiver, endpoint: Receiver] {
  return [
    { kind: 'host', key: `host:${encodeURI(host)}`, name: host },
    { kind: 'endpoint', key: `endpoint:${encodeURI(label)}`, name: label },
  ];
}
