import { Logger } from '@nestjs/common';
import type { DataSource } from 'typeorm';
import { logLine } from '../support/log-text.js';
import { openCancelRequests } from '../transaction/connection/cancel-request.js';
import { poolOf } from '../transaction/connection/pg-client.js';

/** The end of the grace period itself cancels statements, so their requests need time after it. */
const SHORTEST_WAIT_MS = 1000;

/** Waits at shutdown for the server to close the DataSource's cancel requests. PgBouncer 1.18 can crash if the process exits first. */
export async function finishCancelRequests(dataSource: DataSource, timeoutMs: number): Promise<void> {
  const pool = poolOf(dataSource);
  const count = pool === undefined ? 0 : await openCancelRequests(pool).finish(Math.max(timeoutMs, SHORTEST_WAIT_MS));
  if (count > 0) new Logger('OutboxShutdown').warn(logLine('shutting down with open cancel requests', { count }));
}
