import type { ReceivedEvent } from '../event/envelope.js';
import type { DestinationOptions } from './module-options.js';

/** The settings of a destination that can be given beside its listener. */
export type DestinationSettings = Omit<DestinationOptions, 'transport'>;

/** How a listener receives several events in one call. */
export interface ListenerBatchOptions {
  /** The most events in one call; 1 to 1,000, default 100. */
  readonly size?: number;
  /** How long an event waits for others to fill its batch; 0 to 60,000, default 0 ms. A backlog does not wait. */
  readonly waitMs?: number;
  /**
   * Only events with the same key share a call, for example those of one tenant. Default: with `aroundHandler`, events with
   * the same headers; otherwise all.
   */
  readonly groupBy?: (event: ReceivedEvent) => string | number | undefined;
}

/** How the listeners of one consumer are called, with every default applied. */
export interface ListenerForm {
  readonly transaction: boolean;
  readonly batch: (Required<Omit<ListenerBatchOptions, 'groupBy'>> & Pick<ListenerBatchOptions, 'groupBy'>) | undefined;
  readonly settings: DestinationSettings;
}
