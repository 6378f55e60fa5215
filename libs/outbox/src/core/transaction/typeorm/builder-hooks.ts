import type { DataSource, QueryRunner } from 'typeorm';
import { needsHooks } from '../process-state.js';
import { ambientScope } from '../scope/scope.js';
import { scopeOn } from './runner-hooks.js';

/** A query builder that writes. TypeORM declares its runner as protected. */
interface WritingBuilder {
  queryRunner?: QueryRunner | undefined;
  readonly expressionMap: { readonly useTransaction: boolean };
  execute(): Promise<unknown>;
}

/**
 * Makes the execution of an insert, update or delete one task, so that a commit does not come between its statement and
 * what its subscribers write. The corresponding methods of managers and repositories use these builders.
 */
export function hookWritingBuilders(dataSource: DataSource): void {
  const select = (): ReturnType<DataSource['createQueryBuilder']> => dataSource.createQueryBuilder();
  for (const builder of [select().insert(), select().update(), select().delete(), select().softDelete()]) {
    const prototype: WritingBuilder = Object.getPrototypeOf(builder);
    if (needsHooks(prototype)) hookExecute(prototype);
  }
}

function hookExecute(prototype: WritingBuilder): void {
  const { execute } = prototype;
  function executeInScope(this: WritingBuilder): Promise<unknown> {
    const scope = this.queryRunner && scopeOn(this.queryRunner);
    if (!scope) return execute.call(this);
    const work = (): Promise<unknown> => execute.call(this);
    const isAtomic = this.expressionMap.useTransaction && ambientScope(scope.dataSource) !== undefined;
    return scope.admit('task', {
      open: (open) => (isAtomic ? open.runAtomicTask(work, scope.part) : open.runTask(work, scope.part)),
      committed: () => {
        this.queryRunner = ambientScope(scope.dataSource)?.transaction.runner;
        return executeInScope.call(this);
      },
    });
  }
  prototype.execute = executeInScope;
}
