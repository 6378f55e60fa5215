import { describe, expect, it } from 'vitest';
import { compileSnippets } from './compiled-snippets.js';

const IMPORTS = `
import { applyDecorators } from '@nestjs/common';
import { createEvent, EmitsEvent, type EventClass, type EventFields, eventSchema, type MappedEvent } from 'nestjs-transactional-outbox';
import { z } from 'zod';
class Registered { id: string; email: string; by?: string; describe(): string { return this.id; } }
class User { id: string; email: string; passwordHash: string; save(): void {} }
interface Contact { id: string; email: string }
declare const user: User;
declare const contact: Contact;
export type Used = [typeof applyDecorators, typeof createEvent, typeof EmitsEvent, EventClass, EventFields<1>, MappedEvent<1>, typeof eventSchema, typeof z, Registered, typeof user, typeof contact];
`;

/** A line of a snippet that ends in "// error <code>" must have that error, and no other line may have one. */
const refused = {
  'createEvent()': `${IMPORTS}
declare const optional: Contact & { passwordHash?: string };
declare const either: { id: string; email: string; by: string } | User;
declare const open: User & Record<string, unknown>;
createEvent(Registered, user); // error 2345
createEvent(Registered, { ...user, by: 'admin' }); // error 2345
createEvent(Registered, optional); // error 2345
createEvent(Registered, either); // error 2345
createEvent(Registered, open); // error 2345
[user].map((one) => createEvent(Registered, one)); // error 2345`,
  'a mapping': `${IMPORTS}
const whole = (one: User) => one;
export class Users {
  @EmitsEvent(Registered, whole) // error 2345
  @EmitsEvent(Registered, (one: User) => one) // error 2345
  @EmitsEvent(Registered, (one: User, by) => ({ ...one, by })) // error 2345
  @EmitsEvent(Registered, (one: User) => ({ ...contact, passwordHash: one.passwordHash })) // error 2345
  @EmitsEvent(Registered, (one: User) => (one.id ? one : undefined)) // error 2345
  @EmitsEvent(Registered, (one: User) => [one]) // error 2345
  @EmitsEvent(Registered, (one: User) => [new Registered(), { ...one }] as const) // error 2345
  @EmitsEvent(Registered, (one: User) => one, { delayMs: 1 }) // error 2769
  async register(): Promise<User> { return user; }
}`,
  'the result of a method without a mapping': `${IMPORTS}
export class Users {
  @EmitsEvent(Registered) // error 1241
  async one(): Promise<User> { return user; }
  @EmitsEvent(Registered) // error 1241
  async inferred() { return { ...user, by: 'admin' }; }
  @EmitsEvent(Registered) // error 1241
  async many(): Promise<User[] | undefined> { return [user]; }
  @EmitsEvent(Registered) // error 1241
  async either(): Promise<Registered | User> { return user; }
  @EmitsEvent(Registered, undefined, { delayMs: 1 }) // error 1241
  async later(): Promise<User> { return user; }
}`,
};

const kept = {
  'methods, symbols and keys without a value are not stored, so they compile': `${IMPORTS}
declare const brand: unique symbol;
declare const active: Contact & { save(): void; [brand]: true };
const { passwordHash: _, ...rest } = user;
createEvent(Registered, active);
createEvent(Registered, rest);
createEvent(Registered, new Registered());
createEvent(Registered, { ...user, passwordHash: undefined } as Contact & { passwordHash: undefined });
export class Users {
  @EmitsEvent(Registered, (one: User) => ({ ...one, passwordHash: undefined }))
  @EmitsEvent(Registered, ({ id, email }: User) => (id ? [{ id, email }, { id, email, by: id }] : null))
  @EmitsEvent(Registered, () => [])
  @EmitsEvent(Registered, () => { throw new Error(); })
  async register(): Promise<User> { return user; }
}`,
  'a class with a schema, toJSON() or an index signature takes any key': `${IMPORTS}
class Parsed extends eventSchema(z.object({ id: z.string() })) {}
class Converted { id: string; toJSON() { return { id: this.id }; } }
class Open { [key: string]: unknown; id: string; }
class Prefixed { [key: \`password\${string}\`]: string; id: string; email: string; }
createEvent(Parsed, user);
createEvent(Converted, user);
createEvent(Open, { ...user });
createEvent(Prefixed, { id: '', email: '', passwordHash: '' });
export class Users {
  @EmitsEvent(Parsed)
  @EmitsEvent(Converted)
  @EmitsEvent(Parsed, undefined, { delayMs: 1 })
  @EmitsEvent(Parsed, (one: User) => one)
  @EmitsEvent(Converted, (one: User) => [one])
  @EmitsEvent(Open, (one: User) => ({ ...one }))
  async register(): Promise<User> { return user; }
}`,
  'fields or a class without known keys compile': `${IMPORTS}
declare const row: Contact & Record<string, unknown>;
declare const Some: EventClass;
createEvent(Registered, JSON.parse(''));
createEvent(Registered, row);
createEvent(Some, user);
export class Users {
  @EmitsEvent(Registered)
  @EmitsEvent(Registered, (text: string) => JSON.parse(text))
  @EmitsEvent(Some, (one: User) => one)
  async register(): Promise<any> { return user; }
}`,
  'generic helpers compile': `${IMPORTS}
export function make<E extends object>(type: new () => E, fields: EventFields<E>): E { return createEvent(type, fields); }
export function makeAll<E extends Registered>(type: new () => E, all: EventFields<E>[]): E[] { return all.map((one) => createEvent(type, one)); }
export function Emits<E extends object, R>(type: EventClass<E>, map: (result: R) => MappedEvent<E>) { return EmitsEvent(type, map); }
export function EmitsFields<E extends object, R>(type: EventClass<E>, map: (result: R) => EventFields<E>) { return EmitsEvent(type, map, { delayMs: 1 }); }
export function EmitsOne<E extends object, R>(type: EventClass<E>, map: (result: R) => E | undefined) { return EmitsEvent(type, map); }
export function EmitsAll<E extends object, R>(type: EventClass<E>, map: (result: R) => E[]) { return EmitsEvent(type, map); }
export function register<T extends Contact>(fields: T): Registered { return createEvent(Registered, fields); }
export function registerBy<T extends Contact>(fields: T): Registered { return createEvent(Registered, { ...fields, by: '' }); }
export function withId<E extends { id: string }>(type: new () => E, fields: EventFields<E>): E { return createEvent(type, { ...fields, id: '' }); }
export class Base { static of<E extends Base>(this: new () => E, fields: EventFields<E>): E { return createEvent(this, fields); } }
export function parsed<I extends object>(type: (new () => object) & { schema: z.ZodType<object, I> }, input: I) { return createEvent(type, input); }
export class Service<T extends Contact> { @EmitsEvent(Registered) @EmitsEvent(Registered, (one: T) => one) async register(given: T): Promise<T> { return given; } }
export function EmitsResult<E extends object>(type: EventClass<E>) { return EmitsEvent(type); }
export const Composed = () => applyDecorators(EmitsEvent(Registered) as MethodDecorator, EmitsEvent(Registered, () => contact) as MethodDecorator);
export class Users {
  @Emits(Registered, () => contact)
  @EmitsResult(Registered)
  async register<T extends Contact>(given: T): Promise<T> { return given; }
}`,
  'a subclass of the event compiles under the type of its base class': `${IMPORTS}
class Invited extends Registered { invitedBy: string; }
export class Users {
  @EmitsEvent(Registered)
  @EmitsEvent(Registered, (): Registered => new Invited())
  async register(): Promise<Registered> { return new Invited(); }
}`,
  'literals keep their types, and their own errors': `${IMPORTS}
class Moved { kind: 'in' | 'out'; to: { street: string; floor?: number }; pair?: [number, number]; }
createEvent(Moved, { kind: 'in', to: { street: '' }, pair: [1, 2] });
createEvent(Moved, { kind: 'in', to: { street: '', flor: 1 } }); // error 2561
createEvent(Moved, { kind: 'in', to: { street: '' }, pairs: [1, 2] }); // error 2561`,
};

describe.each(['typescript-7', 'typescript'] as const)(
  'a key that the event class does not declare, with %s',
  (name) => {
    const compiled = Object.entries(compileSnippets({ ...refused, ...kept }, name));

    it.each(compiled.filter(([title]) => title in refused))('is an error that names it in %s', (_title, errors) => {
      expect(errors.found, errors.texts.join('\n')).toEqual(errors.announced);
      expect(errors.texts.filter((text) => !text.includes('the event class does not declare passwordHash'))).toEqual(
        [],
      );
    });

    it.each(compiled.filter(([title]) => title in kept))('%s', (_title, { found, announced, texts }) => {
      expect(found, texts.join('\n')).toEqual(announced);
    });
  },
);
