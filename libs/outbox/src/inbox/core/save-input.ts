import type { ExecutionContext } from '@nestjs/common';
import type { ReceivedEvent } from '../../event/index.js';

/** Saves what a broker handler receives. The returned function undoes the handler's changes to it before a retry. */
export function saveInput(context: ExecutionContext, event: ReceivedEvent): () => void {
  const args = context.getArgs<unknown[]>();
  const saved = copyInput({ data: args[0], event });
  return () => {
    overwrite(event, saved.event);
    // Nest's handlers of one pattern share the data. golevelup's have their own, but their arguments are already bound.
    if (context.getType() === 'rpc') args[0] = saved.data;
    else overwrite(args[0], saved.data);
  };
}

export function copyInput<T>(value: T): T {
  return copy(value, new Map());
}

/** Unlike structuredClone, this leaves buffers and the class instances of a custom deserializer as they are. */
function copy<T>(value: T, copies: Map<unknown, unknown>): T {
  if (!isPlain(value)) return value;
  if (!copies.has(value)) {
    const result = Array.isArray(value) ? [...value] : { ...value };
    copies.set(value, result);
    for (const [key, member] of Object.entries(value)) Reflect.set(result, key, copy(member, copies));
  }
  return copies.get(value) as T;
}

function overwrite(target: unknown, source: unknown): void {
  if (!isPlain(target) || !Object.isExtensible(target)) return;
  for (const key of Object.keys(target)) Reflect.deleteProperty(target, key);
  Object.defineProperties(target, Object.getOwnPropertyDescriptors(source));
}

function isPlain(value: unknown): value is object {
  return Array.isArray(value) || (value instanceof Object && Object.getPrototypeOf(value) === Object.prototype);
}
