type NotOptions = ((...args: never[]) => unknown) | { readonly prototype: unknown } | string;
type ObjectsOf<Value> = Exclude<Extract<Value, object>, NotOptions>;
type MemberOf<Value> = Value extends readonly (infer Member)[] ? Member : Value[keyof Value];

/**
 * How to treat the value of an option:
 *
 * - `true`: it is not an object.
 * - `'opaque'`: its keys are not options of this library, as in a list of names, headers or a client's configuration.
 * - names: it is an options object.
 * - `[names]`: it is a list or a record of options objects.
 */
type Treatment<Value> = [ObjectsOf<Value>] extends [never]
  ? true
  : 'opaque' | OptionNames<ObjectsOf<Value>> | readonly [OptionNames<MemberOf<ObjectsOf<Value>>>];

/** Every key of an options type. A list of this type does not compile if an option is missing from it. */
export type OptionNames<Options> = { readonly [Name in keyof Options & string]: Treatment<Options[Name]> };

/** `OptionNames` of any type. */
export interface NameTree {
  readonly [name: string]: true | 'opaque' | NameTree | readonly [NameTree];
}

export function isCollection(names: NameTree | readonly [NameTree]): names is readonly [NameTree] {
  return Array.isArray(names);
}
