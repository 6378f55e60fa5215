import type { InjectionToken } from '@nestjs/common';
import type { EventClass } from '../event/event-definition.js';
import type { EmitOptions } from './emit-options.js';

/** What one `@EmitsEvent` says. */
export interface EmitsEventSpec {
  readonly eventClass: EventClass;
  /** Makes the event, its fields, a list of either, or nothing, of the method's result and arguments. */
  readonly map: (result: unknown, ...args: unknown[]) => unknown;
  readonly options: ComputedEmitsEventOptions<never>;
  readonly className: string;
  readonly method: string;
}

/** The options of `emit()`, and the outbox that stores the events. */
export interface EmitsEventOptions extends EmitOptions {
  /** Injection token of the DataSource, from `getDataSourceToken(name)`. Default: the unnamed DataSource. */
  readonly dataSource?: InjectionToken;
}

/** EmitsEventOptions in which each option of `emit()` may be a function of the method's result and arguments. */
export type ComputedEmitsEventOptions<R> = Pick<EmitsEventOptions, 'dataSource'> & {
  // biome-ignore lint/suspicious/noExplicitAny: the user declares the types of the arguments, as in `map`.
  readonly [K in keyof EmitOptions]?: EmitOptions[K] | ((result: R, ...args: any[]) => EmitOptions[K]);
};

const SPECS = Symbol('nestjs-transactional-outbox:emits-event');

export function addSpec(prototype: object, spec: EmitsEventSpec): void {
  Reflect.defineMetadata(SPECS, [...specsOf(prototype), spec], prototype);
}

/** All declarations of a class, inherited ones included. */
export function specsOf(prototype: object): readonly EmitsEventSpec[] {
  return (Reflect.getMetadata(SPECS, prototype) as readonly EmitsEventSpec[] | undefined) ?? [];
}
