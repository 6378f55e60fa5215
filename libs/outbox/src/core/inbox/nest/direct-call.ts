import 'reflect-metadata';
import { ROUTE_ARGS_METADATA } from '@nestjs/common/constants.js';
import { isObservable } from 'rxjs';
import type { HandlerMethod } from '../discovery/handler-method.js';
import type { InboundMessage } from '../inbound-message.js';
import { valuesOf } from './inbox.interceptor.js';
import { readerOf } from './parameter.decorators.js';

/** Nest's metadata of a method: one entry for each parameter decorator. */
type Entries = Readonly<Record<string, { readonly index: number; readonly factory?: unknown }>>;

/**
 * Calls a method without building a Nest context. Only for a method without guards, interceptors and pipes.
 *
 * @returns undefined if a parameter has a decorator other than those of the inbox, or none has one.
 */
export function directCall(
  instance: object,
  method: (...args: unknown[]) => unknown,
  { controller, name }: HandlerMethod,
): ((message: InboundMessage, context: object) => Promise<unknown>) | undefined {
  const entries: Entries = Reflect.getMetadata(ROUTE_ARGS_METADATA, controller, name) ?? {};
  const parameters = Object.values(entries).map(({ index, factory }) => ({ index, read: readerOf(factory) }));
  if (parameters.length === 0 || parameters.some(({ read }) => read === undefined)) return undefined;
  return async (message, context) => {
    const args: unknown[] = [];
    for (const { index, read } of parameters) {
      const value = read?.(message, context);
      args[index] = value instanceof Promise ? await value : value;
    }
    const result = await method.apply(instance, args);
    return isObservable(result) ? (await valuesOf(result)).at(-1) : result;
  };
}
