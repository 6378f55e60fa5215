import { type Around, wrapMethod } from '../../support/wrap-method.js';
import { hasHooks, markHookedOnce } from '../process-state.js';

/**
 * A wrapper around a method of an object that outlives the module. A test that has spied on the method before the module
 * started removes the wrapper when it restores the method, so a hook can be installed again.
 */
export interface Hook {
  /** Does nothing if the method is a wrapper of the library. A hook that wraps the same method twice is harmless. */
  install(): void;
  /** Installs the hook if the object has only the method of its class. A spy or a patch on top of the hook stays. */
  restore(): void;
}

export function hook<Self extends object>(target: Self, name: string, around: Around<Self>): Hook {
  const members = target as Record<string, unknown>; // restore() runs for each transaction, and Reflect.get() is slower
  function install(): void {
    const method = members[name];
    if (typeof method === 'function' && !hasHooks(method)) markHookedOnce(wrapMethod(target, name, around));
  }
  function restore(): void {
    if (members[name] === Object.getPrototypeOf(target)[name]) install();
  }
  return { install, restore };
}
