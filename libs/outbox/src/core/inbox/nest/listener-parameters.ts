import 'reflect-metadata';
import { ROUTE_ARGS_METADATA } from '@nestjs/common/constants.js';
import type { EventClass } from '../../event/event-definition.js';
import { ConfigurationError } from '../../support/errors/startup-errors.js';
import {
  addEventClasses,
  ContextParameter,
  hideTypeFromPipes,
  InboxEventOf,
  inboxParametersOf,
} from './parameter.decorators.js';

/** Nest's metadata of a method: one entry for each parameter decorator. */
type Entries = Readonly<Record<string, { readonly index: number }>>;

/** The entries that `addDefaultParameters` added to a method. */
const DEFAULTS = Symbol('nestjs-transactional-outbox:default-parameters');

/**
 * Gives an undecorated first parameter of a listener the event, as `@InboxEvent` would. If no parameter is decorated,
 * the second one gets the context, which Nest passes by position only while a method has no entries.
 */
export function addDefaultParameters(
  prototype: object,
  member: string | symbol,
  method: { readonly length: number },
  events: readonly EventClass[],
  { transaction }: { readonly transaction?: boolean } = {},
): void {
  dropInheritedDefaults(prototype, member);
  const explicit = Object.values(entriesOf(prototype, member));
  // `length` omits parameters with a default, and the types are missing without `emitDecoratorMetadata`.
  const types: readonly unknown[] = Reflect.getOwnMetadata('design:paramtypes', prototype, member) ?? [];
  if (transaction === false && method.length > 1 && !explicit.some(({ index }) => index === 1)) {
    throw new ConfigurationError(
      `${prototype.constructor.name}.${String(member)}: the second parameter has no decorator. Add @InboxAttempt() for the idempotency key and the signal, or @Ctx().`,
    );
  }
  if (Math.max(method.length, types.length) === 0 || explicit.some(({ index }) => index === 0)) return;

  // An `@InboxEvent` on another parameter has chosen the classes already.
  const hasClasses = (inboxParametersOf(prototype, String(member))?.length ?? 0) > 0;
  InboxEventOf(() => (hasClasses ? [] : events))(prototype, member, 0);
  if (explicit.length === 0) {
    ContextParameter()(prototype, member, 1);
    hideTypeFromPipes(prototype, member, 1);
  }
  const added = Object.values(entriesOf(prototype, member)).filter((entry) => !explicit.includes(entry));
  Reflect.defineMetadata(DEFAULTS, added, prototype, member);
}

/** Nest lets a method inherit the entries of one that it overrides, whose defaults are for other events. */
function dropInheritedDefaults(prototype: object, member: string | symbol): void {
  const defaults: readonly unknown[] | undefined = Reflect.getMetadata(DEFAULTS, prototype, member);
  if (defaults === undefined) return;
  const explicit = Object.entries(entriesOf(prototype, member)).filter(([, entry]) => !defaults.includes(entry));
  Reflect.defineMetadata(ROUTE_ARGS_METADATA, Object.fromEntries(explicit), prototype.constructor, member);
  addEventClasses(prototype, member, () => []);
}

function entriesOf(prototype: object, member: string | symbol): Entries {
  return Reflect.getMetadata(ROUTE_ARGS_METADATA, prototype.constructor, member) ?? {};
}
