import { inject } from 'vitest';
import { startChild } from '../../support/child-process.js';
import { listDatabases } from '../../support/database.js';

export function start(program: URL, args: readonly string[]): ReturnType<typeof startChild> {
  return startChild(program, {
    args,
    env: { DATABASE_URL: inject('adminDatabaseUrl'), KAFKA_BROKERS: '', SQS_ENDPOINT: '' },
  });
}

export function leftBehind(): Promise<string[]> {
  return listDatabases('outbox_demo_');
}
