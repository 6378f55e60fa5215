import { Logger } from '@nestjs/common';
import type { StartUpChecks } from '../../core/config/module-options.js';
import { latestVersion, type SchemaComponent, type SchemaVersion } from '../../core/schema/component.js';
import { ConfigurationError } from '../../core/support/errors.js';
import { describeError, logLine } from '../../core/support/log-text.js';
import {
  relayConnectionCheck,
  relayPublicationCheck,
  relayReaderCheck,
  relayServerCheck,
  relaySlotCheck,
} from '../../wal/checks/relay-checks.js';
import { type Obstacle, obstaclesOf, REPAIR_ADVICE } from '../recovery/obstacles.js';
import { DEBEZIUM_CHECKS } from './debezium-checks.js';
import {
  leaseCheck,
  orphansCheck,
  retryScheduleCheck,
  servedRoutesCheck,
  webhookEndpointsCheck,
} from './delivery-checks.js';
import type { Examined } from './examined.js';
import { type Check, type CheckResult, type Finding, ok, problem, warning } from './finding.js';
import { holdCheck } from './hold-check.js';
import { indexesCheck } from './index-check.js';
import { PRIVACY_CHECKS } from './privacy-checks.js';
import { dedupeWindowCheck, oldDeadLettersCheck, partitionsCheck, retentionCheck } from './retention-checks.js';
import { clockCheck, durabilityCheck, poolerCheck, poolShareCheck, vacuumCheck } from './server-checks.js';

/** Not run at startup, where SchemaStartup makes the same check. */
const outboxSchemaCheck: Check = {
  name: 'outbox tables',
  runsAtStartup: false,
  inspect: async ({ outbox, versionOf }) =>
    outbox && checkSchemaVersion(outbox.component, await versionOf(outbox.component)),
};

/** Not run at startup, where SchemaStartup makes the same check. */
const inboxSchemaCheck: Check = {
  name: 'inbox tables',
  runsAtStartup: false,
  inspect: async ({ inbox, versionOf }) =>
    inbox && checkSchemaVersion(inbox.component, await versionOf(inbox.component)),
};

/** @param connectionFlags what `outbox migrate` needs to reach the database. */
export function checkSchemaVersion(
  component: SchemaComponent,
  { version, compatibleFrom }: SchemaVersion,
  connectionFlags = '',
): CheckResult {
  const known = latestVersion(component);
  const have = `the ${component.name} tables in schema ${component.schema} have version ${version}`;
  if (version === known) return ok(`${have}, which is what this library needs`);
  const flags = `${component.name === 'inbox' && version === 0 ? '--inbox' : ''} ${connectionFlags}`.trim();
  const migrate = `Run \`outbox migrate\`${flags && ` with \`${flags}\``}, or the migrations of the DataSource.`;
  if (version === 0) return problem(`the ${component.name} tables in schema ${component.schema} are missing`, migrate);
  if (version < known) return problem(`${have}, this library needs ${known}`, migrate);
  if (compatibleFrom > known) {
    return problem(`${have}, this library supports only up to ${known}`, 'Install the version that migrated them.');
  }
  return warning(
    `${have}; this library uses version ${known} and is compatible with them`,
    'Install the version that migrated them.',
  );
}

const tableStateCheck: Check = {
  name: 'table state',
  runsAtStartup: true,
  async inspect({ outbox, inbox }) {
    const recoveries = [outbox?.recovery, inbox?.recovery].filter((recovery) => recovery !== undefined);
    if (recoveries.length === 0) return undefined;
    // Never pass `dispatches: true`, because the CLI may use a dispatcher's options with another database role.
    const emitOnly = outbox?.options?.dispatcher.enabled === false ? outbox.recovery : undefined;
    const obstacles: Obstacle[] = [];
    for (const recovery of recoveries)
      obstacles.push(...obstaclesOf(await recovery.read(), recovery === emitOnly ? { dispatches: false } : {}));
    if (obstacles.length === 0) return ok('no row is hidden from this role, and no sequence is behind its rows');
    const found = obstacles.map((obstacle) => obstacle.found).join('; ');
    const advice = [...new Set(obstacles.map((obstacle) => obstacle.advice))].join(' ');
    return obstacles.some(({ status }) => status === 'down') ? problem(found, advice) : warning(found, advice);
  },
};

/** Not run at startup, where OutboxModule makes the same check. */
const orderTriggerCheck: Check = {
  name: 'order trigger',
  runsAtStartup: false,
  async inspect({ database, outbox }) {
    const obstacle = outbox && (await database.triggerObstacle(outbox.names));
    return obstacle && problem(obstacle.found, obstacle.advice);
  },
};

/** Finds events that were queued out of order while the id sequence was behind, even if it has since caught up. */
const queueOrderCheck: Check = {
  name: 'queue order',
  runsAtStartup: false,
  async inspect({ outbox }) {
    if (outbox === undefined) return undefined;
    const reused = await outbox.recovery.countReusedIds();
    if (reused > 0) return problem(`queued events have ids that the archive already has: ${reused}`, REPAIR_ADVICE);
    const count = await outbox.recovery.countOvertaking();
    if (count === 0) return ok('ordered events are queued in their order');
    return problem(`newer events are queued in front of older ones of their aggregate: ${count}`, REPAIR_ADVICE);
  },
};

const SCHEMA_CHECKS: readonly Check[] = [outboxSchemaCheck, inboxSchemaCheck];

/** The checks that need migrated tables, in the order of the report. */
const TABLE_CHECKS: readonly Check[] = [
  ...PRIVACY_CHECKS,
  indexesCheck,
  tableStateCheck,
  webhookEndpointsCheck,
  orderTriggerCheck,
  queueOrderCheck,
  leaseCheck,
  retryScheduleCheck,
  dedupeWindowCheck,
  retentionCheck,
  oldDeadLettersCheck,
  holdCheck,
  partitionsCheck,
  servedRoutesCheck,
  orphansCheck,
  poolShareCheck,
  poolerCheck,
  relayServerCheck,
  relayConnectionCheck,
  relayReaderCheck,
  relayPublicationCheck,
  relaySlotCheck,
  clockCheck,
  vacuumCheck,
  durabilityCheck,
  ...DEBEZIUM_CHECKS,
];

const START_UP_CHECKS: readonly Check[] = TABLE_CHECKS.filter(({ runsAtStartup }) => runsAtStartup);

/** Runs the checks in sequence, so that they use one connection at a time. A check that throws yields a warning. */
async function examine(examined: Examined, checks: readonly Check[]): Promise<readonly Finding[]> {
  const findings: Finding[] = [];
  for (const check of checks) {
    const result = await runCheck(check, examined);
    if (result !== undefined) findings.push({ check: check.name, ...result });
  }
  return findings;
}

/** Runs all checks of `outbox doctor`. Missing tables are reported once, and their other checks are skipped. */
export async function diagnose(examined: Examined): Promise<readonly Finding[]> {
  const { outbox, inbox, versionOf } = examined;
  const isMigrated = async (component: SchemaComponent | undefined): Promise<boolean> =>
    component !== undefined && (await versionOf(component)).version > 0;
  const { outbox: _outbox, inbox: _inbox, ...rest } = examined;
  const present = {
    ...rest,
    ...(outbox && (await isMigrated(outbox.component)) && { outbox }),
    ...(inbox && (await isMigrated(inbox.component)) && { inbox }),
  };
  const skipped = (await examined.database.isStandby()) ? TABLE_CHECKS.filter(({ needsPrimary }) => needsPrimary) : [];
  const checks = TABLE_CHECKS.filter((check) => !skipped.includes(check));
  return [...(await examine(examined, SCHEMA_CHECKS)), ...(await examine(present, checks)), ...notChecked(skipped)];
}

function notChecked(skipped: readonly Check[]): readonly Finding[] {
  if (skipped.length === 0) return [];
  const found = `the server is a standby, so these checks were skipped: ${skipped.map(({ name }) => name).join(', ')}`;
  return [{ check: 'skipped checks', ...warning(found, 'Run `outbox doctor` on the primary to include them.') }];
}

async function runCheck({ inspect }: Check, examined: Examined): Promise<CheckResult | undefined> {
  try {
    return await inspect(examined);
  } catch (error) {
    return warning(
      `the check failed: ${describeError(error)}`,
      'Check that the tables exist and that this role can read them.',
    );
  }
}

/**
 * Runs the startup checks and logs their findings.
 *
 * @throws ConfigurationError for a problem, if `startUpChecks` is `refuse`.
 */
export async function checkAtStart(
  examined: Examined,
  { startUpChecks }: { readonly startUpChecks: StartUpChecks },
): Promise<void> {
  if (startUpChecks === 'off') return;
  const findings = await examine(examined, START_UP_CHECKS);
  const refused = findings.find(({ status }) => startUpChecks === 'refuse' && status === 'problem');
  if (refused !== undefined) {
    throw new ConfigurationError(
      `the startup check "${refused.check}" found a problem: ${refused.found}. ${refused.advice} To start anyway, set startUpChecks: 'warn'.`,
    );
  }
  logFindings(findings);
}

/** The checks that need none of the inbox's options, for tables that were found without a configuration. */
export async function examineInboxTables(examined: Examined): Promise<readonly Finding[]> {
  const findings = await examine(examined, [...PRIVACY_CHECKS, indexesCheck, tableStateCheck, holdCheck]);
  return [...(await examine(examined, [inboxSchemaCheck])), ...findings.filter(({ status }) => status !== 'ok')];
}

/** The startup checks of an inbox. They only warn. */
export async function checkInboxAtStart(examined: Examined): Promise<void> {
  logFindings(await examine(examined, [tableStateCheck]));
}

function logFindings(findings: readonly Finding[]): void {
  const logger = new Logger('OutboxDoctor');
  for (const { check, status, found, advice } of findings) {
    if (status !== 'ok') logger.warn(logLine(`startup check found a ${status}`, { check, found, advice }));
  }
}
