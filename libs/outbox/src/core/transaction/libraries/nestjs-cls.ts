import type { ModulesContainer } from '@nestjs/core';
import type { DataSource, EntityManager } from 'typeorm';
import { ConfigurationError } from '../../support/errors.js';
import { wrapMethod } from '../../support/wrap-method.js';
import { ambient, contextOutside } from '../ambient-context.js';
import { dataSourceOf } from '../connection/pg-client.js';
import { enlisted, markHookedOnce } from '../process-state.js';
import { ambientScope } from '../scope/scope.js';
import { isOfLeftTransaction } from '../typeorm/plain-transaction.js';

/** The public members of `TransactionHost` from `@nestjs-cls/transactional` that are used here. */
interface TransactionHost {
  readonly tx: unknown;
  isTransactionActive(): boolean;
  withTransaction(...args: unknown[]): unknown;
  withoutTransaction(work: () => unknown): unknown;
}

/**
 * Makes the propagation modes of nestjs-cls apply to the ambient transaction, of which it knows nothing. `Required` and
 * `Nested` need no help: they call `dataSource.transaction()`, which joins.
 */
export function connectNestjsCls(modules: ModulesContainer): void {
  for (const { providers } of modules.values()) {
    for (const { metatype } of providers.values()) {
      const prototype: Partial<TransactionHost> | undefined =
        metatype?.name === 'TransactionHost' ? metatype.prototype : undefined;
      if (isHost(prototype) && markHookedOnce(prototype)) hookHost(prototype);
    }
  }
}

function isHost(prototype: Partial<TransactionHost> | undefined): prototype is TransactionHost {
  return typeof prototype?.withTransaction === 'function' && typeof prototype.withoutTransaction === 'function';
}

function hookHost(prototype: TransactionHost): void {
  /** The function of a SUPPORTS method that is starting. The host gives it a context with `withoutTransaction()`. */
  let joining: unknown;
  hideLeftTransactions(prototype);
  wrapMethod(prototype, 'withoutTransaction', (withoutTransaction, host, args) => {
    const joins = args[0] === joining;
    joining = undefined;
    return suspending(joins ? undefined : host.tx, () => withoutTransaction.apply(host, args));
  });
  wrapMethod(prototype, 'withTransaction', (withTransaction, host, args) => {
    const proceed = (): unknown => withTransaction.apply(host, args);
    const dataSource = enlistedDataSourceOf(host.tx);
    const [propagation] = args;
    if (propagation === 'REQUIRES_NEW') return suspending(host.tx, proceed);
    if (host.isTransactionActive()) return proceed();
    const work = args.find((argument) => typeof argument === 'function');
    const isInScope = dataSource !== undefined && ambientScope(dataSource) !== undefined;
    if (propagation === 'NEVER' && isInScope) throw neverError(work?.name);
    // For MANDATORY and SUPPORTS, `host.tx` is the DataSource's manager, which joins the ambient transaction.
    if (propagation === 'MANDATORY' && isInScope) return work?.();
    if (propagation === 'SUPPORTS') joining = work;
    return proceed();
  });
}

/** Makes `outsideTransaction()` leave the host's transaction too. */
function hideLeftTransactions(prototype: TransactionHost): void {
  const currentClient = Object.getOwnPropertyDescriptor(prototype, 'tx')?.get;
  if (currentClient === undefined) return;
  wrapMethod(
    prototype,
    'isTransactionActive',
    (isActive, host, args) => isActive.apply(host, args) && leftDataSource(currentClient.call(host)) === undefined,
  );
  Object.defineProperty(prototype, 'tx', {
    configurable: true,
    get(this: TransactionHost): unknown {
      const client: unknown = currentClient.call(this);
      return leftDataSource(client)?.manager ?? client;
    },
  });
}

function leftDataSource(client: unknown): DataSource | undefined {
  const dataSource = enlistedDataSourceOf(client);
  // A client that has an enlisted DataSource is an EntityManager.
  return dataSource !== undefined && isOfLeftTransaction(client as EntityManager) ? dataSource : undefined;
}

/** Undefined outside every transaction, and for the client of another adapter or DataSource. */
function enlistedDataSourceOf(client: unknown): DataSource | undefined {
  if (ambient.getStore() === undefined) return undefined;
  const dataSource = dataSourceOf(Object(client) as EntityManager); // another adapter's client has no DataSource
  return dataSource !== undefined && enlisted.has(dataSource) ? dataSource : undefined;
}

/** Also for a DataSource without an outbox, whose writes are then separate on purpose. */
function suspending<T>(client: unknown, work: () => T): T {
  const dataSource = ambient.getStore() && dataSourceOf(Object(client));
  return dataSource === undefined ? work() : ambient.run(contextOutside(dataSource), work);
}

function neverError(method: string | undefined): ConfigurationError {
  return new ConfigurationError(
    `${method || 'a function'} has the propagation NEVER, but was called inside a transaction. Call it in outsideTransaction().`,
  );
}
