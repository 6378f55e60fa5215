import type { QueryRunner } from 'typeorm';
import { TransactionLocal } from '../ambient-context.js';

interface Slot {
  data: unknown;
}

interface SeparatedData {
  /** What the application has put into `runner.data`. */
  readonly shared: Slot;
  readonly ofOperation: TransactionLocal<Slot>;
}

const separated = new WeakMap<QueryRunner, SeparatedData>();

/**
 * Runs a `save()` or a similar operation with a `runner.data` of its own. TypeORM puts the `data` option there for
 * subscribers, and relies on each operation having its own runner, whereas the operations of a call share one.
 *
 * @param operation.inheritsData it was started on the runner's manager, so it sees the data of an enclosing operation.
 */
export function withOwnData<T>(
  runner: QueryRunner,
  operation: { readonly hasData: boolean; readonly inheritsData: boolean },
  work: () => T,
): T {
  const data = separated.get(runner) ?? (operation.hasData ? separateData(runner) : undefined);
  if (data === undefined) return work();
  return data.ofOperation.run({ data: operation.inheritsData ? runner.data : data.shared.data }, work);
}

function separateData(runner: QueryRunner): SeparatedData {
  const data: SeparatedData = { shared: { data: runner.data }, ofOperation: new TransactionLocal() };
  const currentSlot = (): Slot => data.ofOperation.getStore() ?? data.shared;
  Object.defineProperty(runner, 'data', {
    configurable: true,
    enumerable: true,
    get: () => currentSlot().data,
    set: (value: unknown) => {
      currentSlot().data = value;
    },
  });
  separated.set(runner, data);
  return data;
}
