import type { DataSource, Driver } from 'typeorm';
import { ConnectionError } from './errors.js';
import { wrapMethod } from './wrap-method.js';

type Close = () => unknown;

const registered = new WeakMap<Driver, Set<Close>>();

/**
 * Makes `dataSource.destroy()` also close a connection that the library has opened beside TypeORM's pool. TypeORM has no
 * event for this.
 *
 * @returns a function that undoes the registration.
 */
export function onDestroy(dataSource: DataSource, close: Close): () => void {
  const closers = registered.get(dataSource.driver) ?? wrapDisconnect(dataSource);
  closers.add(close);
  return () => closers.delete(close);
}

export function destroyedError(): ConnectionError {
  return new ConnectionError('the DataSource was destroyed. Call app.close() first, or initialize it again.');
}

function wrapDisconnect(dataSource: DataSource): Set<Close> {
  const { driver } = dataSource;
  const closers = new Set<Close>();
  wrapMethod(driver, 'disconnect', async (disconnect, self, args) => {
    const result = await disconnect.apply(self, args);
    // A copy of the driver may have closed a pool of its own.
    const pool: { readonly ending?: boolean } | undefined = Reflect.get(dataSource.driver, 'master');
    if (pool?.ending !== false) await Promise.allSettled([...closers].map((close) => close()));
    return result;
  });
  registered.set(driver, closers);
  return closers;
}
