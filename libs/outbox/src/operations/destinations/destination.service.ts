import { SqlClient } from '../../core/database/sql.js';
import { OutboxNames } from '../../core/database/table-names.js';
import { checkChange, type ManualChange } from '../../core/manual-changes/manual-change.js';
import type { LocalNotifier } from '../../core/support/background.js';
import { checkOptions, wholeNumber } from '../../core/support/options.js';
import { auditValues } from '../audit/record-operation.js';
import { queryRows } from '../query-rows.js';
import * as sql from './destinations.sql.js';
import { listIfAccessible, listUnconfigured, requireDestination } from './known-destinations.js';
import { Retirement, type RetirementPlan, type RetirementPreview, type RetirementResult } from './retirement.js';

/** The state of a destination, shared by all dispatchers. */
export interface DestinationState {
  readonly destination: string;
  /** Consecutive failed probes; 0 while the circuit breaker is closed. */
  readonly failures: number;
  /** The last error while the circuit breaker is open. */
  readonly error: string | undefined;
  /** The first failure since the destination last accepted an event; undefined if there is none. */
  readonly failingSince?: Date;
  /** When the next probe is due; undefined if the circuit breaker is closed or the probe is already due. */
  readonly resumeAt: Date | undefined;
  /** Total deliveries. It is written every second, so a crash can leave some uncounted. */
  readonly delivered: number;
  /** The time of the last delivery, to within a second. */
  readonly progressedAt: Date | undefined;
  /** Set while an operator has paused the destination. */
  readonly pause: { readonly at: Date; readonly by: string; readonly reason: string } | undefined;
}

/** An endpoint or host of a destination with a `url` function that has accepted nothing since it last failed. */
export interface FailingEndpoint {
  readonly destination: string;
  /** Connection failures concern a host; responses concern an endpoint. */
  readonly kind: 'endpoint' | 'host';
  /** The endpoint's label, or the host. */
  readonly name: string;
  readonly failingSince: Date | undefined;
  /** Failures since `failingSince`. */
  readonly failedCount: number;
  readonly isBreakerOpen: boolean;
  /** When the next probe is due; undefined if the circuit breaker is closed or the probe is already due. */
  readonly resumeAt: Date | undefined;
  readonly error: string | undefined;
  /** Whether a pending delivery has failed at it, or is postponed for it. */
  readonly hasPending: boolean;
}

/** Reports the circuit breaker state and progress of destinations, and pauses, resumes or retires them. */
export class DestinationService {
  constructor(
    private readonly client: SqlClient,
    private readonly names: OutboxNames,
    /** The destinations that this application configures. */
    private readonly configured: readonly string[],
    /** Raised with the name of a destination that has new work. */
    private readonly emitted: LocalNotifier<string>,
  ) {}

  /** Lists every destination that has been served by a dispatcher or paused. */
  list(): Promise<readonly DestinationState[]> {
    return listDestinations(this.client, this.names);
  }

  /** @internal The destinations whose endpoints belong to customers. None if the role cannot read them. */
  listExternal(): Promise<readonly string[]> {
    return listIfAccessible(this.client, sql.listExternalSql(this.names));
  }

  /** @internal The destinations that were removed or retired. None if the role cannot read them. */
  listUnconfigured(): Promise<readonly string[]> {
    return listUnconfigured(this.client, this.names);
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
    const limit = wholeNumber('limit', options.limit, 100, 1, 100_000);
    return queryRows(this.client, sql.listFailingEndpointsSql(this.names), [options.destination, limit]);
  }

  /**
   * Stops claims for the destination within a second. Deliveries in flight finish, and new events are still stored.
   *
   * @param options.isNew accepts the name of a listener or destination that is not deployed yet.
   * @returns false if it was already paused.
   * @throws ConfigurationError for an unknown destination, or a change without a name or a reason.
   */
  async pause(destination: string, change: ManualChange, options: { readonly isNew?: boolean } = {}): Promise<boolean> {
    checkOptions('pause()', options, { isNew: 'boolean' });
    const isValidName = /^[^\0]{1,100}$/u.test(destination);
    await this.check('pause', destination, change, options.isNew && isValidName ? [destination] : this.configured);
    return this.apply(sql.pauseDestinationSql(this.names), destination, change);
  }

  /**
   * Resumes delivery within a second. Events that an operator has queued at a rate are sent at that rate.
   *
   * @returns false if it was not paused.
   * @throws ConfigurationError for an unknown destination, or a change without a name or a reason.
   */
  async resume(destination: string, change: ManualChange): Promise<boolean> {
    await this.check('resume', destination, change);
    const isResumed = await this.apply(sql.resumeDestinationSql(this.names), destination, change);
    this.emitted.announce(destination);
    return isResumed;
  }

  /**
   * Returns what `retire` would remove, without changing anything.
   *
   * @throws ConfigurationError for an unknown destination, or a role that may not change scheduled events.
   */
  async previewRetirement(destination: string): Promise<RetirementPreview> {
    return (await this.planRetirement(destination)).preview;
  }

  /** @internal A preview that an operator can confirm. */
  async planRetirement(destination: string): Promise<RetirementPlan> {
    return (await this.retirementOf('previewRetirement', destination)).plan();
  }

  /** @internal Like `retire`, but removes only what the plan has counted. */
  async retireAsPlanned(destination: string, change: ManualChange, plan: RetirementPlan): Promise<RetirementResult> {
    checkChange('retire', change);
    return (await this.retirementOf('retire', destination)).retire(change, plan);
  }

  /**
   * Discards the destination's queued events and dead letters, and takes it out of scheduled events. A scheduled event that
   * no other destination awaits is canceled. Deliveries in flight stay. Routes do not change, so remove them first.
   * If nothing remains, and neither this application nor a running dispatcher has the destination, it is no longer listed
   * or paused.
   *
   * @throws ConfigurationError as `previewRetirement` does, or for a change without a name or a reason.
   */
  async retire(destination: string, change: ManualChange): Promise<RetirementResult> {
    checkChange('retire', change);
    const retirement = await this.retirementOf('retire', destination);
    return retirement.retire(change, await retirement.plan());
  }

  private async retirementOf(action: string, destination: string): Promise<Retirement> {
    await requireDestination(this.client, this.names, { action, destination, configured: this.configured });
    return new Retirement(this.client, this.names, destination, this.configured);
  }

  private async apply(statement: string, destination: string, change: ManualChange): Promise<boolean> {
    const values = sql.PAUSE_OR_RESUME.values({ destination, ...auditValues(change, { destination }) });
    return (await this.client.query(statement, values)).rows.length > 0;
  }

  private async check(
    action: string,
    destination: string,
    change: ManualChange,
    configured = this.configured,
  ): Promise<void> {
    checkChange(action, change);
    await requireDestination(this.client, this.names, { action, destination, configured });
  }
}

interface DestinationRow extends Omit<DestinationState, 'pause'> {
  readonly pausedAt?: Date;
  readonly pausedBy?: string;
  readonly pauseReason?: string;
}

export async function listDestinations(client: SqlClient, names: OutboxNames): Promise<readonly DestinationState[]> {
  const rows = await queryRows<DestinationRow>(client, sql.listDestinationsSql(names));
  return rows.map(({ pausedAt, pausedBy = '', pauseReason = '', ...state }) => ({
    ...state,
    pause: pausedAt && { at: pausedAt, by: pausedBy, reason: pauseReason },
  }));
}
