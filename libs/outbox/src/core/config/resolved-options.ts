import { hostname } from 'node:os';
import { ConfigurationError } from '../support/errors.js';
import { suggestedCommand } from '../support/log-text.js';
import { wholeNumber } from '../support/options.js';
import type { Transport } from '../transport/transport.js';
import { type DispatcherOptions, type OutboxRootOptions, type Relay, resolveHooks } from './module-options.js';
import { oneOf, optionalFunction, resolveDatabaseTimeout } from './option-checks.js';
import { type OnDeadRule, resolveOnDead } from './order.js';
import { resolveRetention } from './resolve-retention.js';
import { type DiscoveredRouting, type Routing, resolveRouting } from './resolve-routing.js';
import { resolveSchema, resolveTables } from './resolve-tables.js';
import { requireStatedOrder } from './stated-order.js';

/** Options with every default applied and every cross-check done. */
export type ResolvedOptions = Readonly<ReturnType<typeof applyDefaults>>;
export type ResolvedDispatcher = ResolvedOptions['dispatcher'];

const DEFAULT_PAYLOAD_BYTES = 1_048_576;
const MAX_PAYLOAD_BYTES = 256 * 1_048_576;
/** The default poll interval without wake-ups. */
const POLL_MS = 1000;
/** The default poll interval with wake-ups. Polling then only covers lost wake-ups, so it can be rare. */
const SAFETY_POLL_MS = 5000;

/**
 * Applies all defaults once and checks the options against each other.
 *
 * @param listenerTransport is used if the `listeners` option names none.
 * @throws ConfigurationError naming the fields that are wrong or contradict.
 */
export function resolveOptions(
  options: OutboxRootOptions,
  discovered?: DiscoveredRouting,
  listenerTransport?: Transport,
): ResolvedOptions {
  if (typeof options !== 'object' || options === null) {
    throw new ConfigurationError(
      'OutboxModule received no options. Pass at least { destinations, routes }. For listeners, { listeners: true } is enough.',
    );
  }
  const routing = resolveRouting(options, discovered, listenerTransport);
  const listeners = [...(discovered?.listeners ?? []), ...(discovered?.unrouted ?? [])];
  const resolved = applyDefaults(options, routing, resolveOnDead(routing.routes, listeners));
  checkBatchBytes(resolved);
  checkRelay(resolved);
  requireStatedOrder(listeners, routing);
  return resolved;
}

function applyDefaults(options: OutboxRootOptions, routing: Routing, onDead: OnDeadRule) {
  return {
    ...routing,
    onDead,
    schema: resolveSchema(options.schema),
    usesDefaultSchema: options.schema === undefined,
    tables: resolveTables(options.tables),
    migrate: oneOf('migrate', options.migrate ?? 'verify', ['verify', 'auto', 'off']),
    startUpChecks: oneOf('startUpChecks', options.startUpChecks ?? 'warn', ['warn', 'refuse', 'off']),
    completion: oneOf('completion', options.completion ?? 'delete', ['delete', 'keep', 'archive']),
    maxPayloadBytes: wholeNumber(
      'maxPayloadBytes',
      options.maxPayloadBytes,
      DEFAULT_PAYLOAD_BYTES,
      1,
      MAX_PAYLOAD_BYTES,
    ),
    preparesStatements: options.preparedStatements ?? true,
    dispatcher: resolveDispatcher(options.dispatcher ?? {}),
    relay: resolveRelay(options.relay ?? 'poll', options.schema),
    wal: resolveWal(options),
    retention: resolveRetention(options.retention, routing),
    databaseTimeoutMs: resolveDatabaseTimeout(options.databaseTimeoutMs),
    hooks: resolveHooks(options.hooks, [
      'onDelivered',
      'onFailed',
      'onDeadLettered',
      'onCircuitOpened',
      'onCircuitClosed',
      'onEndpointCircuitOpened',
      'onEndpointCircuitClosed',
    ]),
    headers: optionalFunction('headers', options.headers),
    currentManager: options.currentManager,
    expectEventsFor: options.expectEventsFor ?? [],
  };
}

function resolveDispatcher(options: DispatcherOptions) {
  const enabled = options.enabled ?? true;
  if (!enabled && options.schedule === 'loop') {
    throw new ConfigurationError(
      '"dispatcher.enabled" is false, but "dispatcher.schedule" is "loop". Remove one of them.',
    );
  }
  if (options.schedule !== undefined && options.schedule !== false && typeof options.schedule !== 'string') {
    throw new ConfigurationError(
      `"dispatcher.schedule" is ${String(options.schedule)}; it must be 'loop', false, or a cron expression.`,
    );
  }
  const wakeUp = options.wakeUp ?? true;
  const pollIntervalMs = (fallback: number): number =>
    wholeNumber('dispatcher.pollIntervalMs', options.pollIntervalMs, fallback, 10, 3_600_000);
  return {
    enabled,
    schedule: options.schedule ?? 'loop',
    wakeUp,
    pollIntervalMs: pollIntervalMs(wakeUp ? SAFETY_POLL_MS : POLL_MS),
    /** Replaces `pollIntervalMs` while wake-ups from other processes cannot arrive. */
    pollIntervalWithoutWakeUpMs: pollIntervalMs(POLL_MS),
    poolSize: wholeNumber('dispatcher.poolSize', options.poolSize, 3, 1, 100),
    shutdownGraceMs: wholeNumber('dispatcher.shutdownGraceMs', options.shutdownGraceMs, 10_000, 0, 3_600_000),
    instanceName: options.instanceName ?? `${hostname()}:${process.pid}`,
  };
}

/** A claim always takes its first event, so a larger payload would exceed `batchBytes`. */
function checkBatchBytes(options: ResolvedOptions): void {
  for (const destination of options.destinations.values()) {
    if (destination.batchBytes >= options.maxPayloadBytes) continue;
    throw new ConfigurationError(
      `"destinations.${destination.name}.batchBytes" (${destination.batchBytes}) is less than "maxPayloadBytes" (${options.maxPayloadBytes}): one event would not fit into a batch.`,
    );
  }
}

const GIB = 1_073_741_824;
const LARGEST_BYTES = 1024 * GIB;

/** @throws ConfigurationError for a number out of bounds, and for a connection that is not a URL. */
function resolveWal({ wal = {} }: OutboxRootOptions) {
  if (wal.connection !== undefined && !/^postgres(ql)?:\/\//.test(wal.connection)) {
    throw new ConfigurationError(
      '"wal.connection" is not a PostgreSQL URL. Use the form postgres://user:password@host:5432/database.',
    );
  }
  const warnRetainedBytes = wholeNumber('wal.warnRetainedBytes', wal.warnRetainedBytes, GIB, 1, LARGEST_BYTES);
  return {
    connection: wal.connection,
    leaseMs: wholeNumber('wal.leaseMs', wal.leaseMs, 30_000, 3000, 600_000),
    warnRetainedBytes,
    giveUpRetainedBytes:
      wal.giveUpRetainedBytes === undefined
        ? undefined
        : wholeNumber('wal.giveUpRetainedBytes', wal.giveUpRetainedBytes, warnRetainedBytes, 1, LARGEST_BYTES),
  };
}

function resolveRelay(relay: Relay | 'wal-only', schema: string | undefined): Relay {
  if (relay !== 'wal-only') return oneOf('relay', relay, ['poll', 'wal']);
  const tables = schema === undefined ? [] : ['--schema', schema];
  const command = suggestedCommand(['relay', 'switch', 'poll', '--reason', 'durability', ...tables]);
  throw new ConfigurationError(
    `"relay" cannot be "wal-only", which can lose committed events. Before you deploy, run \`${command}\` and remove the option, or switch to "wal" and set it to "wal". See docs/guides/upgrading.md#leaving-wal-only.`,
  );
}

/** @throws ConfigurationError if a WAL relay is configured without a dispatcher. */
function checkRelay({ relay, dispatcher }: ResolvedOptions): void {
  if (relay === 'poll' || dispatcher.enabled) return;
  throw new ConfigurationError(
    `"relay" is "${relay}", but "dispatcher.enabled" is false: only dispatchers read the WAL. Remove "relay" from this process; the dispatchers still read its events.`,
  );
}
