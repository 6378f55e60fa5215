import { readTicks } from '../../core/dispatch/schedule/cron-package.js';
import { printable } from '../../core/support/log-text.js';
import type { DestinationState } from '../../operations/destinations/destination.service.js';
import { bytesInWords, durationInWords } from '../../operations/doctor/in-words.js';
import type { DestinationBacklog } from '../../operations/health/backlog.service.js';
import {
  type AssessedHealth,
  assessDestination,
  DEFAULT_THRESHOLDS,
  type DestinationCondition,
  describeRefusedEvent,
  worstOf,
} from '../../operations/health/health.service.js';
import { describeObstacle, obstaclesOf } from '../../operations/recovery/obstacles.js';
import { type RelayHealth, type RelayState, relayHealthOf } from '../../wal/relay-state.js';
import { durationMs } from '../arguments.js';
import { blockedByParkedText, findBlockedByParked } from '../blocked-by-parked.js';
import { addCommand, type CommandContext, type CommandResult, type Invocation } from '../command.js';
import { commandLine, forSameTables } from '../command-line.js';
import type { ConnectionOptions } from '../session.js';
import { formatTime, table } from '../terminal.js';

interface StatusOptions {
  readonly maxAge?: number;
  readonly stalledAfter?: number;
  readonly strict?: boolean;
}

interface DestinationStatus extends Omit<DestinationBacklog, 'attempts'>, Omit<AssessedHealth, 'oldestMs'> {
  /** The part of `pending` that the table shows in a column of its own. */
  readonly retrying: number;
  readonly failures: number;
  readonly delivered: number;
  readonly progressedAt: Date | undefined;
  readonly pause: DestinationState['pause'];
  readonly error: string | undefined;
}

const PROBLEMS_WHILE_PAUSED: readonly DestinationCondition[] = ['dead letters', 'expired leases', 'missed events'];

export function addStatus(cli: CommandContext): void {
  addCommand(cli, cli.program, 'status', 'show the health and backlog of each destination', status)
    .option('--max-age <duration>', 'report older undelivered events as lagging (default: 5m)', durationMs)
    .option(
      '--stalled-after <duration>',
      'report due events without any delivery for this long as stopped (default: 1m, or a longer --max-age)',
      durationMs,
    )
    .option('--strict', 'also exit with 1 if a paused destination is lagging');
}

async function status({ session, options }: Invocation<StatusOptions>): Promise<CommandResult> {
  const { backlog, destinations, recovery, relay, vitalSigns } = await session.outbox();
  const thresholds = {
    laggingAfterMs: options.maxAge ?? DEFAULT_THRESHOLDS.laggingAfterMs,
    stalledAfterMs: options.stalledAfter ?? Math.max(options.maxAge ?? 0, DEFAULT_THRESHOLDS.stalledAfterMs),
  };
  const obstacles = obstaclesOf(await recovery.read(), { readsQueue: true });
  if (worstOf(obstacles) === 'down')
    return databaseProblem(forSameTables(obstacles.map(describeObstacle).join(' '), options));
  const firstTickAge = await readTicks(session.outboxOptions?.dispatcher.schedule);
  const queues = await backlog.read();
  const states = await destinations.list();
  const names = [...(session.outboxOptions?.destinations.keys() ?? []), ...queues.map((one) => one.destination)];
  const rows = (await vitalSigns(names))
    .map((signs) => rowOf(assessDestination(signs, thresholds, queues, obstacles, firstTickAge), queues, states))
    .sort((one, other) => (one.destination < other.destination ? -1 : 1));
  const relayHealth = activeRelayHealth(await relay.status());
  const blockedByParked = await findBlockedByParked(session);
  const hasProblem =
    blockedByParked !== undefined ||
    relayHealth?.status === 'down' ||
    rows.some(isUnhealthy) ||
    (options.strict === true && rows.some(isLaggingWhilePaused));
  const texts = [
    formatStatus(rows, options),
    relayHealth && formatRelay(relayHealth),
    blockedByParked && blockedByParkedText(blockedByParked, options),
  ];
  const worst = worstOf(relayHealth ? [...rows, relayHealth] : rows);
  return {
    data: {
      isWrong: hasProblem,
      status: blockedByParked && worst === 'up' ? 'degraded' : worst,
      destinations: rows,
      ...(relayHealth && { relay: relayHealth }),
      blockedByParked,
    },
    text: texts.filter(Boolean).join('\n\n'),
    hasProblem,
  };
}

/** Reports only the problem, because counts from hidden or missing tables would be misleading. */
function databaseProblem(database: string): CommandResult {
  const data = { isWrong: true, status: 'down', destinations: [], database };
  return { data, text: `Events cannot be delivered: ${database}`, hasProblem: true };
}

/** Undefined in `poll` mode, unless a replication slot still retains WAL. */
function activeRelayHealth(state: RelayState): RelayHealth | undefined {
  return state.relay === 'poll' && state.slot === undefined ? undefined : relayHealthOf(state);
}

function formatRelay({ status, reasons, reader, unreadBytes = 0, retainedBytes = 0 }: RelayHealth): string {
  const summary = status === 'up' ? `${reader} reads the WAL` : `The WAL relay is down: ${reasons.join('; ')}`;
  return `${summary} (unread: ${bytesInWords(unreadBytes)}, retained: ${bytesInWords(retainedBytes)})`;
}

function rowOf(
  { oldestMs, ...health }: AssessedHealth,
  queues: readonly DestinationBacklog[],
  states: readonly DestinationState[],
): DestinationStatus {
  const queue = queues.find(({ destination }) => destination === health.destination);
  const state = states.find(({ destination }) => destination === health.destination);
  return {
    ...health,
    pending: queue?.pending ?? 0,
    retrying: queue?.retrying ?? 0,
    processing: queue?.processing ?? 0,
    expiredLeases: queue?.expiredLeases ?? 0,
    oldestUndeliveredMs: oldestMs,
    failures: state?.failures ?? 0,
    error: state?.error,
    delivered: state?.delivered ?? 0,
    progressedAt: state?.progressedAt,
    pause: state?.pause,
  };
}

function isUnhealthy({ conditions }: DestinationStatus): boolean {
  return conditions.some((one) => !conditions.includes('paused') || PROBLEMS_WHILE_PAUSED.includes(one));
}

function isLaggingWhilePaused({ conditions }: DestinationStatus): boolean {
  return conditions.includes('paused') && conditions.includes('lagging');
}

function formatStatus(rows: readonly DestinationStatus[], connection: ConnectionOptions): string {
  if (rows.length === 0) return 'No destinations yet: no dispatcher has run and the queue is empty.';
  const worstFirst = ['down', 'degraded', 'up'].flatMap((status) => rows.filter((row) => row.status === status));
  const shown = table(worstFirst, [
    ['destination', ({ destination }) => destination],
    ['state', ({ conditions }) => conditions.join(', ') || 'ok'],
    [
      'oldest',
      ({ oldestUndeliveredMs }) => (oldestUndeliveredMs === undefined ? '-' : durationInWords(oldestUndeliveredMs)),
    ],
    ['pending', ({ pending, retrying }) => pending - retrying],
    ['in flight', ({ processing }) => processing],
    ['expired leases', ({ expiredLeases }) => expiredLeases],
    ['dead', ({ dead }) => dead],
    ['retrying', ({ retrying }) => retrying],
    ['delivered', ({ delivered }) => delivered],
    ['last delivery', ({ progressedAt }) => formatTime(progressedAt) ?? '-'],
  ]);
  const remarks = [...new Set(rows.flatMap((row) => remarksOn(row, connection)))];
  return remarks.length === 0 ? shown : `${shown}\n\n${remarks.map(printable).join('\n')}`;
}

/** The details that are printed below the table. */
function remarksOn(row: DestinationStatus, connection: ConnectionOptions): string[] {
  const { destination, pause, conditions, reasons, lastError, refusedEvent } = row;
  const failing = reasons[conditions.indexOf('undecided')] ?? reasons[conditions.indexOf('failing')];
  const endpoints = reasons[conditions.indexOf('endpoints')];
  const unconfigured = reasons[conditions.indexOf('unconfigured')];
  const stopped = reasons[conditions.indexOf('stopped')];
  const blocked = reasons[conditions.indexOf('blocked')];
  const missed = reasons[conditions.indexOf('missed events')];
  const database = reasons[conditions.indexOf('database')];
  const remarks: string[] = database === undefined ? [] : [forSameTables(database, connection)];
  if (pause)
    remarks.push(`${destination} has been paused since ${formatTime(pause.at)} by ${pause.by}: ${pause.reason}`);
  if (isLaggingWhilePaused(row)) {
    const resume = commandLine(['resume', destination], { reason: 'the pause is over' }, connection);
    remarks.push(`${destination}: ${reasons[conditions.indexOf('lagging')]}. To deliver it, run: ${resume}`);
  }
  if (refusedEvent) remarks.push(`${destination}: ${describeRefusedEvent(refusedEvent)}`);
  if (failing) remarks.push(`${destination}: ${failing}`);
  if (missed) remarks.push(`${destination}: ${forSameTables(missed, connection)}`);
  if (unconfigured) remarks.push(`${destination}: ${forSameTables(unconfigured, connection)}`);
  else if (stopped) remarks.push(`${destination}: ${stopped}`);
  if (blocked) remarks.push(`${destination}: ${forSameTables(blocked, connection)}`);
  if (endpoints)
    remarks.push(`${destination}: ${endpoints}. Run "${commandLine(['endpoints'], {}, connection)}" to list them.`);
  if (lastError !== undefined && !failing) remarks.push(`Last error of ${destination}: ${lastError}`);
  return remarks;
}
