import type { DataSource, EntityManager, QueryRunner } from 'typeorm';
import { ConfigurationError } from '../../support/errors.js';
import { importedVersion } from '../../support/optional-packages.js';
import { clientOf } from '../connection/pg-client.js';

/** The private members without which a nested commit would pass for the last one, or a failed connection be reused. */
const RUNNER_MEMBERS = ['transactionDepth', 'releasePostgresConnection'];

/**
 * Proves that managers keep their runner in the accessor on their prototype, through which repositories join a
 * transaction. It uses new managers of TypeORM's own class, because applications and tests change the existing ones.
 *
 * @param ownRunner the key under which the accessor stores a runner.
 * @throws ConfigurationError
 */
export function requireWorkingAccessor(dataSource: DataSource, prototype: EntityManager, ownRunner: symbol): void {
  if (!bypassesAccessor(dataSource, prototype, ownRunner)) return;
  throw unsupportedTypeormError(
    'its EntityManager bypasses the patch of "queryRunner", so repositories would write outside the transaction',
  );
}

function bypassesAccessor(dataSource: DataSource, { constructor: Manager }: EntityManager, ownRunner: symbol): boolean {
  const placeholder = {};
  try {
    const withRunner = Reflect.construct(Manager, [dataSource, placeholder]);
    if (withRunner['@instanceof'] !== Symbol.for('EntityManager')) return false;
    // An own property hides the accessor from every manager that was created before the patch.
    return (
      withRunner[ownRunner] !== placeholder || Object.hasOwn(Reflect.construct(Manager, [dataSource]), 'queryRunner')
    );
  } catch {
    return false; // the class is a mock, which proves nothing
  }
}

/** Checks a runner that is connected to PostgreSQL. @throws ConfigurationError */
export function requireKnownRunner(dataSource: DataSource, runner: QueryRunner): void {
  const missing = RUNNER_MEMBERS.find((name) => Reflect.get(runner, name) === undefined);
  if (missing === undefined || clientOf(runner) === undefined || dataSource.options.type !== 'postgres') return;
  throw unsupportedTypeormError(`its query runner has no "${missing}"`);
}

export function unsupportedTypeormError(reason: string): ConfigurationError {
  return new ConfigurationError(
    `nestjs-transactional-outbox cannot keep its guarantees with TypeORM ${importedVersion('typeorm') ?? '(version unknown)'}: ${reason}. Install the last version of typeorm that worked.`,
  );
}
