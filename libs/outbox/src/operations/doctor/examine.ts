import { Logger } from '@nestjs/common';
import type { StartUpChecks } from '../../core/config/module-options.js';
import type { SchemaComponent } from '../../core/schema/schema-component.js';
import { ConfigurationError } from '../../core/support/errors.js';
import { describeError, logLine } from '../../core/support/log-text.js';
import {
  relayConnectionCheck,
  relayPublicationCheck,
  relayReaderCheck,
  relayServerCheck,
  relaySlotCheck,
} from '../../wal/checks/relay-checks.js';
import { DEBEZIUM_CHECKS } from './debezium-checks.js';
import { leaseCheck, orphansCheck, servedRoutesCheck } from './delivery-checks.js';
import type { Examined } from './examined.js';
import { type Check, type CheckResult, type Finding, warning } from './finding.js';
import { dedupeWindowCheck, partitionsCheck, retentionCheck } from './retention-checks.js';
import {
  apiRolesCheck,
  defaultSchemaCheck,
  inboxSchemaCheck,
  indexesCheck,
  outboxSchemaCheck,
  queueOrderCheck,
  tableStateCheck,
} from './schema-checks.js';
import { clockCheck, durabilityCheck, poolerCheck, poolShareCheck, vacuumCheck } from './server-checks.js';

const SCHEMA_CHECKS: readonly Check[] = [outboxSchemaCheck, inboxSchemaCheck];

/** The checks that need migrated tables, in the order of the report. */
const TABLE_CHECKS: readonly Check[] = [
  defaultSchemaCheck,
  apiRolesCheck,
  indexesCheck,
  tableStateCheck,
  queueOrderCheck,
  leaseCheck,
  dedupeWindowCheck,
  retentionCheck,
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
  const findings = await examine(examined, [apiRolesCheck, tableStateCheck]);
  return findings.filter(({ status }) => status !== 'ok');
}

/** The startup checks of an inbox. They only warn. */
export async function checkInboxAtStart(examined: Examined): Promise<void> {
  logFindings(await examine(examined, [defaultSchemaCheck, apiRolesCheck, tableStateCheck]));
}

function logFindings(findings: readonly Finding[]): void {
  const logger = new Logger('OutboxDoctor');
  for (const { check, status, found, advice } of findings) {
    if (status !== 'ok') logger.warn(logLine(`startup check found a ${status}`, { check, found, advice }));
  }
}
