import type { DataSource } from 'typeorm';
import { ConfigurationError } from '../../support/errors.js';
import { poolOf } from './pg-client.js';

// Packages that keep one transaction open around each test. A call cannot tell that transaction from an abandoned one.

/** True while pg-transactional-tests has patched node-postgres. It marks its patch only by the name of the function. */
export function hasPgTransactionalTests(dataSource: DataSource): boolean {
  return Object(poolOf(dataSource)).connect?.name === 'patchedPoolConnect';
}

export function pgTransactionalTestsError(): ConfigurationError {
  return testWrapperError('pg-transactional-tests sends every statement through the open transaction of a test');
}

export function sharedRunnerError(): ConfigurationError {
  return testWrapperError(
    'createQueryRunner() returned a runner whose transaction is already open, as it does under typeorm-transactional-tests',
  );
}

function testWrapperError(cause: string): ConfigurationError {
  return new ConfigurationError(
    `${cause}, so the outbox cannot open a transaction of its own. Wrap the test in rollBackAfter() from nestjs-transactional-outbox/testing instead, or let it commit and call clearOutbox() afterwards.`,
  );
}
