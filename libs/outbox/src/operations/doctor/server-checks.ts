import type { ResolvedDispatcher } from '../../core/config/resolved-options.js';
import { wallClockMs } from '../../core/support/timing.js';
import { type Check, ok, problem, warning } from './finding.js';
import { durationInWords } from './in-words.js';

const NEAR_LIMIT_RATIO = 0.8;

/** Checks that the pools fit `max_connections`. A process without a connection can neither emit nor dispatch. */
export const poolShareCheck: Check = {
  name: 'connections',
  runsAtStartup: true,
  needsPrimary: true,
  async inspect({ database, outbox, applicationPoolSize }) {
    const { allowed, used, listening } = await database.connections();
    const advice = 'Lower the pool size or "dispatcher.poolSize", raise "max_connections", or use a connection pooler.';
    if (applicationPoolSize === undefined) {
      const found = `${used} of ${allowed} connections are in use; pool sizes are unknown without --config`;
      return used > NEAR_LIMIT_RATIO * allowed ? warning(found, advice) : ok(found);
    }
    const isPartial = outbox !== undefined && outbox.options === undefined;
    const dispatching = outbox?.options === undefined ? 0 : connectionsOf(outbox.options.dispatcher);
    const processes = Math.max(1, listening);
    const each = applicationPoolSize + dispatching;
    const needed = processes * each;
    const sum = `${processes} ${processes === 1 ? 'process' : 'processes'} × (${applicationPoolSize} of the application + ${isPartial ? 'an unknown number' : dispatching} of the dispatcher) ${isPartial ? '≥' : '='} ${needed} of ${allowed} connections; ${used} are used now`;
    if (needed > allowed) return problem(`over the limit: ${sum}`, advice);
    if (Math.max(needed, used) > NEAR_LIMIT_RATIO * allowed) return warning(`near the limit: ${sum}`, advice);
    return ok(sum);
  },
};

/** The dispatcher's pool, plus its LISTEN connection. */
function connectionsOf({ enabled, poolSize, wakeUp, schedule }: ResolvedDispatcher): number {
  if (!enabled) return 0;
  return poolSize + (wakeUp && schedule === 'loop' ? 1 : 0);
}

/** Not run at startup, where the dispatcher detects a pooler itself. */
export const poolerCheck: Check = {
  name: 'pooler',
  runsAtStartup: false,
  async inspect({ database, outbox }) {
    if (!(await database.isPooled())) return ok('connections reach PostgreSQL directly');
    if (outbox?.options?.dispatcher.wakeUp !== true) {
      return ok('connections go through a pooler, and no wake-ups are expected through it');
    }
    return warning(
      'connections go through a pooler: transaction mode blocks wake-ups, so events wait for the next poll',
      'Set "dispatcher.wakeUp" to false, or run the pooler in session mode.',
    );
  },
};

/** Leases use the database's clock, but event ids, signatures and logs use this machine's. */
const MAX_CLOCK_SKEW_MS = 2000;

export const clockCheck: Check = {
  name: 'clocks',
  runsAtStartup: true,
  async inspect({ database }) {
    await database.clock(); // opens a connection, which is not to be measured
    const sentAtMs = wallClockMs();
    const serverMs = (await database.clock()).getTime();
    const receivedAtMs = wallClockMs();
    // The database read its clock between sentAtMs and receivedAtMs, so only a time outside that range is skew.
    const skewMs = serverMs < sentAtMs ? sentAtMs - serverMs : Math.max(0, serverMs - receivedAtMs);
    if (skewMs <= MAX_CLOCK_SKEW_MS)
      return ok(`this machine and the database differ by ${durationInWords(skewMs)} or less`);
    return warning(
      `this machine and the database differ by ${durationInWords(skewMs)}: the timestamps in event ids and signatures will be wrong`,
      'Synchronize both clocks with NTP.',
    );
  },
};

const MANY_DEAD_ROWS = 100_000;
const LONG_TRANSACTION_MS = 3_600_000;

/** Queue rows are deleted within milliseconds, and dead rows slow every claim until they are vacuumed. */
export const vacuumCheck: Check = {
  name: 'vacuum',
  runsAtStartup: true,
  needsPrimary: true,
  async inspect({ database, outbox }) {
    if (outbox === undefined) return undefined;
    const { isOn, deadRows, liveRows, oldestTransactionMs } = await database.vacuum(outbox.names);
    const rows = `the queue has ${deadRows} dead rows and ${liveRows} live ones`;
    if (!isOn) {
      return problem(
        `autovacuum is off; ${rows}`,
        'Enable "autovacuum" and "track_counts", and check that autovacuum is enabled for the queue table.',
      );
    }
    if (oldestTransactionMs > LONG_TRANSACTION_MS) {
      return warning(
        `a transaction has been open for ${durationInWords(oldestTransactionMs)}, which prevents vacuuming; ${rows}`,
        'Find it in pg_stat_activity by "xact_start" among the rows with datname = current_database(), and end it, which rolls it back; set "idle_in_transaction_session_timeout".',
      );
    }
    if (deadRows > Math.max(MANY_DEAD_ROWS, liveRows)) {
      return warning(rows, `Run \`vacuum ${outbox.names.delivery}\` as its owner, and check what blocks autovacuum.`);
    }
    return ok(`autovacuum is on; ${rows}`);
  },
};

/** Not run at startup, because a deployment of the application does not change these server settings. */
export const durabilityCheck: Check = {
  name: 'durability',
  runsAtStartup: false,
  needsPrimary: true,
  async inspect({ database }) {
    const settings = await database.durability();
    const off = Object.entries(settings).filter(([, value]) => value === 'off');
    if (off.length === 0) return ok('committed events survive a server crash');
    return warning(
      `${off.map(([name]) => `"${name}"`).join(' and ')} off: a crash of the server loses committed events`,
      'Enable each of these settings, unless data loss is acceptable.',
    );
  },
};
