import { Logger } from '@nestjs/common';
import { describeError } from '../../core/support/errors/describe-error.js';
import { logLine } from '../../core/support/runtime/log-line.js';
import { REPAIR_ADVICE } from './obstacles.js';
import type { TableRecovery } from './table-recovery.js';

/** Repairs sequences that are behind before this process emits or dispatches. A failure does not prevent the start. */
export async function repairAtStart(recovery: TableRecovery): Promise<void> {
  // The startup checks and health report a database that cannot be read.
  const state = await recovery.read().catch(() => undefined);
  if (state === undefined || state.isReadOnly) return;
  if (!state.hasLostRelayMode && !state.tables.some(({ isBehind }) => isBehind)) return;
  const logger = new Logger('OutboxDoctor');
  try {
    const { advanced, reordered } = await recovery.repair();
    logger.warn(
      logLine('sequences were behind the rows and have been advanced', { tables: advanced.join(', '), reordered }),
    );
  } catch (error) {
    const fields = { error: describeError(error), advice: REPAIR_ADVICE };
    logger.error(logLine('sequences are behind the rows and could not be advanced', fields));
  }
}
