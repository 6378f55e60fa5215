import { namedParameters } from '../../database/parameters.js';
import { milliseconds } from '../../database/sql-time.js';
import type { WindowRequest } from '../queue/dispatch-store.js';

const PARAMETERS = namedParameters({
  destination: 'text',
  owner: 'text',
  leaseMs: 'float8',
  batchSize: 'int',
  maxAttempts: 'int',
  batchBytes: 'bigint',
  fromUs: 'float8',
  commitsAsynchronously: 'boolean',
  maxChains: 'int',
  maxFollowers: 'int',
  isolatesSuspects: 'boolean',
  mayTakeSuspect: 'boolean',
  spacingMs: 'float8',
  burstMs: 'float8',
});

/** The placeholders of the claim. WindowRequest explains them. */
export const p = PARAMETERS.placeholders;

export const LEASE_END = `now() + ${milliseconds(p.leaseMs)}`;

/** @param commit.isAlone the transaction has no outcomes, so it need not wait for the disk (docs/decisions/0008). */
export function claimValues(request: WindowRequest, commit: { readonly isAlone: boolean }): unknown[] {
  return PARAMETERS.values({
    ...request,
    fromUs: request.fromUs,
    commitsAsynchronously: commit.isAlone,
    maxChains: request.maxChains,
    maxFollowers: request.maxFollowers,
    isolatesSuspects: request.mayIsolate !== undefined,
    mayTakeSuspect: request.mayIsolate === true,
    spacingMs: request.rate?.spacingMs,
    burstMs: request.rate?.burstMs,
  });
}
