import type { ManualChange } from '../../core/manual-changes/manual-change.js';
import { ConfigurationError } from '../../core/support/errors/startup-errors.js';
import type { Signal } from '../../core/support/runtime/signal.js';
import { wholeNumber } from '../../core/support/runtime/whole-number.js';
import { checkChange } from '../check-change.js';
import type { DestinationState, DestinationStore } from './destination-store.js';
import type { FailingEndpoint } from './failing-endpoint.js';

/** Reports the circuit breaker state and progress of destinations, and pauses or resumes them in all dispatchers. */
export class DestinationService {
  constructor(
    private readonly store: DestinationStore,
    /** Names from the configuration of this application. */
    private readonly configured: readonly string[],
    /** Told the name of a destination that has work again. */
    private readonly emitted: Signal<string>,
  ) {}

  /** Lists every destination that has been served by a dispatcher or paused. */
  list(): Promise<readonly DestinationState[]> {
    return this.store.list();
  }

  /**
   * Lists the endpoints and hosts that have accepted nothing since they last failed. Those with pending deliveries come
   * first, then those that have failed longest.
   *
   * @param options.limit 1 to 100,000, default 100.
   */
  async failingEndpoints(
    options: { readonly destination?: string; readonly limit?: number } = {},
  ): Promise<readonly FailingEndpoint[]> {
    return this.store.failingEndpoints(options.destination, wholeNumber('limit', options.limit, 100, 1, 100_000));
  }

  /**
   * Stops claims for the destination within a second. Deliveries in flight finish, and new events are still stored.
   *
   * @returns false if it was already paused.
   * @throws ConfigurationError for an unknown destination, or a change without a name or a reason.
   */
  async pause(destination: string, change: ManualChange): Promise<boolean> {
    await this.check('pause', destination, change);
    return this.store.pause(destination, change);
  }

  /**
   * Resumes delivery within a second.
   *
   * @returns false if it was not paused.
   * @throws ConfigurationError for an unknown destination, or a change without a name or a reason.
   */
  async resume(destination: string, change: ManualChange): Promise<boolean> {
    await this.check('resume', destination, change);
    const isResumed = await this.store.resume(destination, change);
    this.emitted.announce(destination);
    return isResumed;
  }

  private async check(action: string, destination: string, change: ManualChange): Promise<void> {
    checkChange(action, change);
    const seen = (await this.store.list()).map((state) => state.destination);
    const known = [...new Set([...this.configured, ...seen])];
    if (known.includes(destination)) return;
    throw new ConfigurationError(
      `${action}() received ${JSON.stringify(destination)}, which is not a destination. Known destinations: ${known.join(', ') || 'none yet'}.`,
    );
  }
}
