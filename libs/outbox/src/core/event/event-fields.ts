/** The fields of an event class, without its methods. */
export type EventFields<E> = { [K in keyof E as E[K] extends (...args: never[]) => unknown ? never : K]: E[K] };

/**
 * The JSON form of an event: its fields, with each `Date` as a string. As the return type of an `upcast` function, it makes a missing
 * or misspelled field a compile error.
 */
export type EventPayload<E> =
  E extends Record<'toJSON', () => infer Json>
    ? Json
    : E extends readonly (infer Item)[]
      ? readonly EventPayload<Item>[]
      : E extends object
        ? { [K in keyof EventFields<E>]: EventPayload<EventFields<E>[K]> }
        : E;

/**
 * Creates an event from its fields. A missing or misspelled field is a compile error; the validation rules run when the event is emitted.
 * The class's constructor must need no arguments.
 */
export function createEvent<E extends object>(eventClass: new () => E, fields: NoInfer<EventFields<E>>): E {
  return Object.assign(new eventClass(), fields);
}
