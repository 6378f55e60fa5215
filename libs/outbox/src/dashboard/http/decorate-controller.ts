import type { Type } from '@nestjs/common';
import { GUARDS_METADATA, INTERCEPTORS_METADATA, PATH_METADATA, PIPES_METADATA } from '@nestjs/common/constants.js';

/** Nest concatenates these from the class and the method, so a copy would run twice. */
const ENHANCERS: readonly unknown[] = [GUARDS_METADATA, INTERCEPTORS_METADATA, PIPES_METADATA];

/** Decorates a new subclass and copies the metadata to its routes, because many guards read only the method's. */
export function decorateController(controller: Type, decorators: readonly ClassDecorator[]): void {
  for (const decorate of decorators) decorate(controller);
  const keys = Reflect.getOwnMetadataKeys(controller).filter((key) => !ENHANCERS.includes(key));
  const base = Object.getPrototypeOf(controller.prototype);
  for (const name of Object.getOwnPropertyNames(base)) {
    const inherited = base[name];
    if (!Reflect.hasMetadata(PATH_METADATA, inherited)) continue;
    // All mounts share the inherited method, so its metadata must not change.
    const route = function (this: unknown, ...args: unknown[]): unknown {
      return inherited.apply(this, args);
    };
    Object.defineProperty(route, 'name', { value: name });
    copyMetadata(keys, controller, route);
    copyMetadata(Reflect.getOwnMetadataKeys(inherited), inherited, route);
    controller.prototype[name] = route;
  }
}

function copyMetadata(keys: readonly unknown[], from: object, to: object): void {
  for (const key of keys) Reflect.defineMetadata(key, Reflect.getMetadata(key, from), to);
}
