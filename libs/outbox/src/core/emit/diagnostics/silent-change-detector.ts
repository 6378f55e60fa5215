import type { Logger } from '@nestjs/common';
import type { DataSource, EntitySubscriberInterface, EntityTarget, ObjectLiteral, QueryRunner } from 'typeorm';
import { logLine } from '../../support/log-text.js';

/** The part of TypeORM's insert, update and remove events that is read here. */
interface ChangeEvent {
  readonly queryRunner: QueryRunner;
  readonly metadata: { readonly target: unknown; readonly name: string };
}

/**
 * A development aid that detects a forgotten emit. Warns when a transaction changed rows of a watched entity and
 * committed without an event. It sees changes to TypeORM entities, but not raw SQL. It never throws and never delays a
 * transaction.
 */
export class SilentChangeDetector {
  private readonly changed = new WeakMap<QueryRunner, Set<string>>();
  private readonly emitted = new WeakSet<QueryRunner>();
  private readonly subscriber: EntitySubscriberInterface;

  constructor(
    private readonly dataSource: DataSource,
    watched: readonly EntityTarget<ObjectLiteral>[],
    private readonly logger: Logger,
  ) {
    const targets = new Set<unknown>(watched.map((entity) => dataSource.getMetadata(entity).target));
    const noteChange = ({ queryRunner, metadata }: ChangeEvent): void => {
      if (targets.has(metadata.target)) this.noteChanged(queryRunner, metadata.name);
    };
    this.subscriber = {
      afterInsert: noteChange,
      afterUpdate: noteChange,
      afterRemove: noteChange,
      afterTransactionCommit: ({ queryRunner }) => this.report(queryRunner),
      afterTransactionRollback: ({ queryRunner }) => this.forgetWhenOver(queryRunner),
    };
  }

  start(): void {
    this.dataSource.subscribers.push(this.subscriber);
  }

  noteEmitted(runner: QueryRunner): void {
    this.emitted.add(runner);
  }

  private noteChanged(runner: QueryRunner, entity: string): void {
    const entities = this.changed.get(runner);
    if (entities === undefined) this.changed.set(runner, new Set([entity]));
    else entities.add(entity);
  }

  private report(runner: QueryRunner): void {
    // TypeORM also reports a released savepoint as a commit. The transaction then goes on and may still emit.
    if (runner.isTransactionActive) return;
    const entities = this.changed.get(runner);
    if (entities !== undefined && !this.emitted.has(runner)) {
      this.logger.warn(logLine('rows changed without an event', { entities: [...entities].join(', ') }));
    }
    this.forgetWhenOver(runner);
  }

  private forgetWhenOver(runner: QueryRunner): void {
    if (runner.isTransactionActive) return;
    this.changed.delete(runner);
    this.emitted.delete(runner);
  }
}
