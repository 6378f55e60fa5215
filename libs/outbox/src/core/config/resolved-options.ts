import type { EntityTarget, ObjectLiteral } from 'typeorm';
import type { EventClass, EventDefinition } from '../event/event-definition.js';
import type { CurrentManager } from '../transaction/transaction-context.js';
import type { Transport } from '../transport/transport.js';
import type {
  Completion,
  DestinationOptions,
  DispatcherOptions,
  MigrateMode,
  OutboxModuleOptions,
  OutboxRetentionOptions,
  OutboxTableOptions,
  RateLimitOptions,
  Relay,
  RouteOptions,
  StartUpChecks,
} from './module-options.js';

export interface ResolvedDestination extends Required<Omit<DestinationOptions, 'transport' | 'rateLimit' | 'backoff'>> {
  readonly backoff: DestinationOptions['backoff'];
  readonly rateLimit: Required<RateLimitOptions> | undefined;
  readonly name: string;
  readonly transport: Transport;
  /** Whether the application set `retryBaseMs` or `retryCapMs`, which replaces the default schedule. */
  readonly isExponential: boolean;
  /** The most concurrent calls of a transport without batching, for each batch in flight. */
  readonly callsPerBatch: number;
  /** Set if its listener takes batches. */
  readonly listenerBatch?: {
    readonly waitMs: number;
    /** False unless `batchesInFlight` is given, because concurrent calls can deadlock on the rows that they share. */
    readonly overlaps: boolean;
  };
}

export interface ResolvedDispatcher extends Required<DispatcherOptions> {
  /** Takes the place of `pollIntervalMs` while wake-ups of other processes do not arrive. */
  readonly pollIntervalWithoutWakeUpMs: number;
}

export interface ResolvedRetention extends Required<OutboxRetentionOptions> {
  /** To be said at the start. */
  readonly warnings: readonly string[];
}

export interface ResolvedWal {
  readonly connection: string | undefined;
  readonly leaseMs: number;
  readonly warnRetainedBytes: number;
  readonly giveUpRetainedBytes: number | undefined;
}

/** Options with every default applied and every cross-check done. */
export interface ResolvedOptions {
  readonly destinations: ReadonlyMap<string, ResolvedDestination>;
  readonly routes: RouteTable;
  /** Destinations of listeners that run in other processes. This one queues their events and does not dispatch them. */
  readonly remoteDestinations: ReadonlySet<string>;
  /** True when listeners add destinations but no application is loaded to discover them, as in the CLI. */
  readonly hasUnknownListeners: boolean;
  /** The listeners of an application without the `listeners` option, for error messages. */
  readonly unroutedListeners: readonly { readonly where: string; readonly events: readonly EventClass[] }[];
  readonly schema: string;
  /** True when the `schema` option is not set. */
  readonly usesDefaultSchema: boolean;
  readonly tables: Required<OutboxTableOptions>;
  readonly migrate: MigrateMode;
  readonly startUpChecks: StartUpChecks;
  readonly completion: Completion;
  readonly maxPayloadBytes: number;
  readonly preparesStatements: boolean;
  readonly dispatcher: ResolvedDispatcher;
  readonly relay: Relay;
  readonly wal: ResolvedWal;
  readonly retention: ResolvedRetention | undefined;
  readonly databaseTimeoutMs: number | undefined;
  readonly hooks: OutboxModuleOptions['hooks'];
  readonly headers: OutboxModuleOptions['headers'];
  readonly currentManager: CurrentManager | undefined;
  readonly expectEventsFor: readonly EntityTarget<ObjectLiteral>[];
}

/** Destinations of each event type; undefined for a type that no route names. */
export interface RouteTable {
  destinationsOf(type: string): readonly string[] | undefined;
  /** All routes of a type if any of them has `when`; otherwise undefined. */
  conditionalRoutesOf(type: string): readonly RouteOptions[] | undefined;
  /** Types that are routed to a destination. */
  typesTo(destination: string): readonly string[];
  /** Definitions of the event classes that routes name; types given as text have none. */
  definitionOf(type: string): EventDefinition | undefined;
}
