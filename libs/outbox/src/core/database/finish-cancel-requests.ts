import { Logger } from '@nestjs/common';
import type { DataSource } from 'typeorm';
import { logLine } from '../support/log-text.js';
import { openCancelRequests } from '../transaction/connection/cancel-request.js';
import { poolOf } from '../transaction/connection/pg-client.js';

/** Waits at shutdown for the server to close the DataSource's cancel requests. PgBouncer 1.18 can crash if the process exits first. */
export async function finishCancelRequests(dataSource: DataSource, timeoutMs: number): Promise<void> {
  const pool = poolOf(dataSource);
  const count = pool === undefined ? 0 : await openCancelRequests(pool).finish(timeoutMs);
  if (count > 0) new Logger('OutboxShutdown').warn(logLine('shutting down with open cancel requests', { count }));
}
