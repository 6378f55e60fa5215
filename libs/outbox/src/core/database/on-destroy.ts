import type { DataSource, Driver } from 'typeorm';
import { ConnectionError } from '../support/errors.js';

type Close = () => unknown;

const registered = new WeakMap<Driver, Set<Close>>();

/**
 * Makes `dataSource.destroy()` also close a connection that the library has opened beside TypeORM's pool. TypeORM has no
 * event for this.
 *
 * @returns a function that undoes the registration.
 */
export function onDestroy({ driver }: DataSource, close: Close): () => void {
  const closers = registered.get(driver) ?? wrapDisconnect(driver);
  closers.add(close);
  return () => closers.delete(close);
}

export function destroyedError(): ConnectionError {
  return new ConnectionError('the DataSource was destroyed. Call app.close() first, or initialize it again.');
}

function wrapDisconnect(driver: Driver): Set<Close> {
  const closers = new Set<Close>();
  const disconnect = driver.disconnect.bind(driver);
  driver.disconnect = async () => {
    await disconnect();
    await Promise.allSettled([...closers].map((close) => close()));
  };
  registered.set(driver, closers);
  return closers;
}
