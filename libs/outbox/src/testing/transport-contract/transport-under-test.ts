import type { PublishOutcome } from '../../core/transport/publish-outcome.js';
import type { OutgoingEvent, Transport } from '../../core/transport/transport.js';

/** An event as a consumer reads it from the destination. */
export interface HeldEvent {
  readonly id: string;
  readonly type: string;
  readonly payload: unknown;
  readonly headers: Readonly<Record<string, string>>;
  readonly aggregateId: string | undefined;
  readonly sequence: bigint | undefined;
}

/** The adapter between the contract tests and a transport with its real destination. */
export interface TransportUnderTest {
  /** A new transport to the destination; the suite closes it. */
  open(): Transport;
  /** Returns the events received since the last call, in order. It waits for at least `count`, and rejects on timeout. */
  take(count: number): Promise<readonly HeldEvent[]>;
  /** Creates the same transport for an unreachable address. */
  openUnreachable(): Transport;
  /** Returns a variant of the event that is rejected permanently. Omit it if there is none. */
  readonly spoil?: ((event: OutgoingEvent) => OutgoingEvent) | undefined;
  /** Returns a variant of the event that cannot be routed. Omit it if there is none. */
  readonly misroute?: ((event: OutgoingEvent) => OutgoingEvent) | undefined;
  /** A new transport whose topic, subject, stream or key function returns `route(event, aValidValue)`. */
  readonly openRouted?: ((route: (event: OutgoingEvent, usual: string) => string) => Transport) | undefined;
  /** Runs `work` while the destination accepts connections but rejects all writes, for example because it is full. */
  readonly duringOutage?: ((work: () => Promise<void>) => Promise<void>) | undefined;
  /** Runs `work` with a new transport, and a function that makes its open connections drop all traffic. */
  readonly withSilenceable?:
    | ((work: (transport: Transport, silence: () => void) => Promise<void>) => Promise<void>)
    | undefined;
}

/** One contract test, for `it(title, run)` in any test runner. */
export interface ContractCase {
  readonly title: string;
  /** Rejects with an AssertionError if the contract is violated. */
  run(): Promise<void>;
}

export type Outcomes = readonly PublishOutcome[];
