import { Logger } from '@nestjs/common';
import type { StartUpChecks } from '../../core/config/module-options.js';
import { ConfigurationError } from '../../core/support/errors/startup-errors.js';
import { logLine } from '../../core/support/runtime/log-line.js';
import { apiRolesCheck } from './checks/api-roles.js';
import { defaultSchemaCheck } from './checks/default-schema.js';
import { START_UP_CHECKS } from './checks/index.js';
import { tableStateCheck } from './checks/table-state.js';
import { examine } from './examine.js';
import type { Examined } from './examined.js';
import type { Finding } from './finding.js';

/**
 * Says at start what is wrong with this configuration on this database.
 *
 * @throws ConfigurationError for a problem, when they are to be refused.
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
