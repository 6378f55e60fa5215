import type { StandardSchema } from './event-schema.js';

/** The fields of an event class, without its methods. */
export type EventFields<E> = { [K in keyof E as E[K] extends (...args: never[]) => unknown ? never : K]: E[K] };

// The next three types are not exported: a user's declarations must inline them, because the package's entry does not name them.

/** The keys that would be stored. A method or `undefined` is not stored, and an index signature names no key. */
type StoredKey<Fields> = Fields extends object
  ? keyof {
      [K in keyof Fields as string extends K
        ? never
        : Fields[K] extends ((...args: never[]) => unknown) | undefined
          ? never
          : K & string]: unknown;
    }
  : never;

type KeyOf<Given> = Given extends readonly (infer Item)[] ? StoredKey<Item> : StoredKey<Given>;

/** A schema or `toJSON()` chooses the keys itself, and a type without keys, such as `object`, stands for any class. */
type DeclaredKey<E, Schema> =
  | (Schema extends StandardSchema ? unknown : never)
  | (E extends { toJSON(): unknown } ? unknown : [keyof E] extends [never] ? unknown : keyof E)
  // For a generic helper that spreads the fields and adds one.
  | KeyOf<EventFields<E>>;

/**
 * `unknown` if the event `E` declares every key of `Given`, which is its fields or a list of them. Otherwise a type that no value
 * has, and that names the other keys in the compiler's error.
 *
 * Inside an object, the keys of a generic type are compared at once, so a generic helper compiles. `Schema` delays that comparison
 * until a call. The last branch is never taken, but `Given` is inferred from it.
 */
export type OnlyDeclared<Given, E, Schema> = [Schema, { key: KeyOf<Given> }] extends [
  unknown,
  { key: DeclaredKey<E, Schema> },
]
  ? unknown
  : [never] extends [Given]
    ? Record<`the event class does not declare ${Exclude<KeyOf<Given>, DeclaredKey<E, Schema>> & string}`, never>
    : Given;
