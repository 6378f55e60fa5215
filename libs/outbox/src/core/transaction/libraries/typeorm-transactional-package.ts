import { createRequire } from 'node:module';
import { join } from 'node:path';
import type { DataSource } from 'typeorm';

/** The package marks its DataSources with this property, and stores their managers under `${MARK}/${name}`. */
export const MARK = '@transactional/data-source';
export const HOOKS_KEY = '@transactional/hook';

/** The package's wrapper around cls-hooked or AsyncLocalStorage. */
export interface Storage {
  get(key: string): unknown;
  set(key: string, value: unknown): void;
  run(callback: () => unknown): unknown;
}

/** The internals of typeorm-transactional 0.5. It has no public way to learn of a transaction that it did not open. */
export interface Package {
  readonly storage: Storage;
  dataSourceOfKey(key: string): DataSource | undefined;
  /** @param decide the callback in which the package applies the propagation mode of a method. */
  isRequired(decide: () => unknown): boolean;
}

interface Enums {
  Propagation: object;
}

/** The copy that the application has initialized. It is no dependency of this library. */
export function loadPackage(): Package | undefined {
  for (const base of [import.meta.url, join(process.cwd(), 'package.json')]) {
    try {
      const load = createRequire(base);
      if (!load('typeorm-transactional/package.json').version.startsWith('0.5.')) continue;
      const { getTransactionalContext, getDataSourceByName } = load('typeorm-transactional/dist/common/index.js');
      const enums: Enums = load('typeorm-transactional/dist/enums/propagation.js');
      const storage: Storage = getTransactionalContext();
      return {
        storage,
        dataSourceOfKey: (key) => getDataSourceByName(key.slice(MARK.length + 1)),
        isRequired: (decide) => isRequired(decide, storage, enums),
      };
    } catch {
      // Not installed there, or not initialized. The caller warns if no copy is found.
    }
  }
  return undefined;
}

/**
 * The options of a method are private to its wrapper, so this is a synchronous dry run of the wrapper's `switch`. With
 * REQUIRED as the only mode, any other method matches no case and nothing happens. A REQUIRED method finds no
 * transaction and calls `run()` to open one, which is where the dry run stops. The method itself is never called.
 */
function isRequired(decide: () => unknown, storage: Storage, enums: Enums): boolean {
  const { get, run } = storage;
  const { Propagation } = enums;
  let opensTransaction = false;
  enums.Propagation = { REQUIRED: 'REQUIRED' };
  storage.get = () => undefined;
  storage.run = () => {
    opensTransaction = true;
  };
  try {
    decide();
    return opensTransaction;
  } finally {
    enums.Propagation = Propagation;
    Object.assign(storage, { get, run });
  }
}
