import type { InjectionToken } from '@nestjs/common';
import { DataSource } from 'typeorm';

/**
 * Token of a provider of one outbox. For the default DataSource it is the class itself. For a named one it is a string,
 * which the module and the injecting code both derive from the name.
 */
export function outboxToken<T>(base: InjectionToken<T>, dataSource: InjectionToken | undefined): InjectionToken<T> {
  if (dataSource === undefined || dataSource === DataSource) return base;
  return `nestjs-transactional-outbox:${nameOfToken(base)}:${nameOfToken(dataSource)}`;
}

export function nameOfToken(token: InjectionToken): string {
  return typeof token === 'function' ? token.name : String(token);
}

export function describeDataSource(token: InjectionToken): string {
  return token === DataSource ? 'the default DataSource' : `the DataSource "${nameOfToken(token)}"`;
}
