import { DataSource, EntityManager, type QueryRunner } from 'typeorm';
import { describe, expect, it, vi } from 'vitest';
import { enlistDataSource } from '../../../../libs/outbox/src/core/transaction/typeorm/ambient-hooks.js';

// Whole applications start under Jest in package/compat, on SQLite in inbox-sqlite.spec.ts, with typeorm-transactional in
// patches-beside-other-libraries.spec.ts, with manualInitialization in startup-order.spec.ts, and with a second copy of
// TypeORM in neighbors.spec.ts.

describe('the check that repositories join a transaction', () => {
  it('creates no runner, and needs no connection', () => {
    const dataSource = new DataSource({ type: 'postgres' });
    const create = vi.spyOn(dataSource.driver, 'createQueryRunner');
    enlistDataSource(dataSource);
    expect(create).not.toHaveBeenCalled();
    expect(dataSource.isInitialized).toBe(false);
  });

  class FakeManager {}
  class ThrowingManager {
    constructor() {
      throw new Error('not implemented');
    }
  }
  class OwnManager extends EntityManager {
    constructor(dataSource: DataSource, runner?: QueryRunner) {
      super(dataSource);
      Object.defineProperty(this, 'queryRunner', { value: runner });
    }
  }

  it.each<[string, (dataSource: DataSource) => unknown]>([
    ['a runner that a test has pinned', ({ manager }) => Object.defineProperty(manager, 'queryRunner', { value: {} })],
    ['a mock of createEntityManager()', (source) => Object.assign(source, { createEntityManager: vi.fn() })],
    ['a mock of the manager', (source) => Object.assign(source, { manager: new FakeManager() })],
    ['a mock that throws', (source) => Object.assign(source, { manager: Object.create(ThrowingManager.prototype) })],
    ["the application's subclass", (source) => Object.assign(source, { manager: new OwnManager(source) })],
  ])('accepts %s', (_, change) => {
    const dataSource = new DataSource({ type: 'postgres' });
    change(dataSource);
    expect(() => enlistDataSource(dataSource)).not.toThrow();
  });
});
