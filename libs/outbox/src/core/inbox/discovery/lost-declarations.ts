import { isDeepStrictEqual } from 'node:util';
import { type EventClass, findEventDefinition } from '../../event/definition.js';
import { findConsumer, type MemberDeclaration, memberDeclarationsOf } from '../nest/inbox.decorator.js';
import { inboxParametersOf } from '../nest/parameter.decorators.js';
import { describeMethod, guardsOf, type HandlerMethod, isCalled, isClass, isInboxGuard } from './handler-method.js';

type Class = HandlerMethod['controller'];
type Events = readonly (EventClass | string)[];

/** A decorator that declares a handler, but does not have its full effect on the method that the class ends up with. */
export interface LostDeclaration {
  readonly controller: Class;
  readonly name: string;
  readonly declaration: MemberDeclaration;
  readonly cause: 'not a method' | 'mocked' | 'overridden' | 'wrapped' | 'stacked' | 'never called';
  /** The event types that the method misses. Empty if it names none. */
  readonly types: readonly string[];
  /** Whether requests or broker messages still reach the method, without the inbox. */
  readonly isUnprotected: boolean;
  /** Names the method, its events, the cause and the fix. */
  readonly message: string;
}

/** The decorators of one member, on the nearest class that has any. */
interface DeclaredMember {
  readonly controller: Class;
  readonly owner: object;
  readonly declarations: readonly MemberDeclaration[];
  readonly top: MemberDeclaration;
}

interface Diagnosis {
  readonly declaration: MemberDeclaration;
  readonly cause: LostDeclaration['cause'];
  readonly explanation: string;
  /** Default: those of the declaration. */
  readonly events?: Events | undefined;
  readonly isUnprotected?: boolean;
}

/** Compares the handlers that a class and its base classes declare with the methods that it has. */
export function findLostDeclarations(type: unknown): LostDeclaration[] {
  if (!isClass(type)) return [];
  return [type.prototype, type].flatMap((target) =>
    declaredMembersOf(type, target).flatMap((member) => {
      const diagnosis = diagnose(member);
      return diagnosis === undefined ? [] : describeLoss(type, diagnosis);
    }),
  );
}

/** The message for a method whose declaration is lost, for an error that would otherwise describe only a symptom. */
export function explainLoss({ controller, name }: HandlerMethod): string | undefined {
  return findLostDeclarations(controller).find((lost) => lost.name === name && lost.cause !== 'never called')?.message;
}

export function typeNamesOf(events: Events): string[] {
  const names = events.map((event) => (typeof event === 'string' ? event : findEventDefinition(event)?.type));
  return [...new Set(names)].filter((name) => name !== undefined);
}

/** `"order.placed", "order.paid"`, or `its events` for a handler that accepts every type. */
export function quoteTypes(types: Iterable<string> = []): string {
  return [...types].map((type) => `"${type}"`).join(', ') || 'its events';
}

/** Recognizes the spies of Jest, Vitest, node:test, Sinon and Jasmine. */
export function isMock(method: object): boolean {
  return ['mock', 'isSinonProxy', 'and'].some((mark) => Reflect.get(method, mark) !== undefined);
}

function declaredMembersOf(controller: Class, target: object): DeclaredMember[] {
  const members = new Map<string | symbol, DeclaredMember>();
  for (const owner of chainOf(target).reverse()) {
    const all = memberDeclarationsOf(owner);
    for (const top of all) {
      members.set(top.member, { controller, owner, top, declarations: all.filter((one) => one.member === top.member) });
    }
  }
  return [...members.values()];
}

function chainOf(target: object | null): object[] {
  return target === null ? [] : [target, ...chainOf(Object.getPrototypeOf(target))];
}

function diagnose(member: DeclaredMember): Diagnosis | undefined {
  const { controller, owner, declarations, top } = member;
  const name = top.member;
  const holder = chainOf(controller.prototype).find((one) => Object.hasOwn(one, name));
  // Do not call a getter.
  const value: unknown = holder && Object.getOwnPropertyDescriptor(holder, name)?.value;
  if (typeof owner === 'function' || typeof name === 'symbol' || typeof value !== 'function') {
    const explanation = `it is static, has a symbol as its name, or is a getter, as after a decorator that binds it. Move ${top.decorator} to an ordinary method.`;
    return { declaration: top, cause: 'not a method', explanation };
  }
  const method = describeMethod(controller, name);
  const listener = declarations.filter(({ decorator }) => decorator !== '@Inbox').at(-1);
  const lostListener = method.isInProcess ? undefined : listener;
  if (lostListener === undefined && findConsumer(value) !== undefined) {
    return isCalled(method) ? diagnoseStack(member, value) : neverCalled(top);
  }
  // With @Inbox on its class, an override is a handler in its own right, unless it has lost its source.
  const isOwnHandler = method.isGuarded && isCalled(method) && (!top.source || findConsumer(controller)?.source);
  if (lostListener === undefined && isOwnHandler && (holder !== owner || isRepeatedOnClass(member))) return undefined;
  const isUnprotected = isCalled(method) && !method.isGuarded && declarations.some((one) => one.decorator === '@Inbox');
  const cause = isMock(value) ? 'mocked' : holder === owner ? 'wrapped' : 'overridden';
  const declaration = lostListener ?? top;
  return { declaration, cause, isUnprotected, explanation: explainReplacement(cause, declaration, owner) };
}

function isRepeatedOnClass({ controller, declarations }: DeclaredMember): boolean {
  const { form, ...ofClass } = findConsumer(controller) ?? {};
  return declarations.every(({ decorator, member, ...own }) => isDeepStrictEqual(own, ofClass));
}

function explainReplacement(cause: Diagnosis['cause'], { decorator }: MemberDeclaration, owner: object): string {
  const base = owner.constructor.name;
  if (cause === 'mocked') {
    return 'a spy has replaced the method on the prototype. Create the spy after the application has started.';
  }
  if (cause === 'overridden') {
    return `it overrides a method of ${base} without that method's ${decorator}. Repeat all decorators of that method on the override. If ${base} is provided too, give the override its own consumer name.`;
  }
  const others = decorator === '@Inbox' ? ' and the decorator of the route or pattern' : '';
  return `another decorator has replaced the method without copying its metadata. Move that decorator below ${decorator}${others}, or make it copy the metadata. If it retries the method, remove it instead, because it would repeat writes within one transaction.`;
}

function neverCalled(declaration: MemberDeclaration): Diagnosis {
  const explanation =
    'it has @Inbox, but is neither a route nor a broker handler. Put @Post() or @EventPattern() above its other decorators. For a listener, replace @Inbox with @OnOutboxEvent.';
  return { declaration, cause: 'never called', explanation };
}

/** Of several decorators, only the top one counts. That is harmless if it covers what the others declare. */
function diagnoseStack({ controller, declarations, top }: DeclaredMember, method: object): Diagnosis | undefined {
  const lower = declarations.slice(0, -1);
  if (lower.length === 0) return undefined;
  const stacked = (declaration: MemberDeclaration, fix: string, events?: Events): Diagnosis => ({
    declaration,
    cause: 'stacked',
    events,
    explanation: `only the top one of its decorators counts. ${fix}`,
  });
  const listener = lower.find(({ decorator }) => decorator === '@OnOutboxEvent');
  const separate = lower.find(
    (one) => (one.source && one.source !== top.source) || (one === listener && top.background),
  );
  if (separate !== undefined) {
    return stacked(separate, 'Give each decorator its own method and consumer name, and each route its own path.');
  }
  const taken = typeNamesOf(eventsOf(controller, top));
  // Without types, a route accepts every event, but nothing is routed to a listener.
  if (taken.length === 0 && listener === undefined) return undefined;
  // `@InboxConsumer` adds no guard. Above an `@Inbox`, it changes the name or limits the types on purpose.
  const isOverride = top.decorator === '@Inbox' && guardsOf(method).filter(isInboxGuard).length === 1;
  const rivals = isOverride ? [] : lower.filter(({ decorator }) => decorator === top.decorator);
  const unlimited = rivals.find((one) => eventsOf(controller, one).length === 0);
  if (unlimited !== undefined) return stacked(unlimited, 'Keep one @Inbox. Without "events", it accepts every type.');

  const all = [...new Set([top, ...lower].flatMap(({ events = [] }) => events))];
  const missed = typeNamesOf(all).filter((type) => !taken.includes(type));
  if (missed.length > 0) return stacked(listener ?? top, adviseToMerge(top, all), missed);
  const renamed = rivals.find((one) => one.consumer !== top.consumer);
  return renamed && stacked(renamed, 'Remove one decorator, or give each consumer name its own handler.');
}

function adviseToMerge({ decorator, consumer }: MemberDeclaration, events: Events): string {
  const quote = (type: string): string => (decorator === '@Inbox' ? `'${type}'` : `<the class of ${type}>`);
  const list = events.map((event) => (typeof event === 'string' ? quote(event) : event.name)).join(', ');
  const form = decorator === '@Inbox' ? `events: [${list}]` : `@OnOutboxEvent('${consumer}', ${list})`;
  return `Keep one ${decorator} with its options, and list all events in it: ${form}. If the method has @InboxEvent, list them there too. To keep different names or options, use one method for each, and one path for each route.`;
}

function eventsOf(controller: Class, { events, member }: MemberDeclaration): Events {
  return events ?? inboxParametersOf(controller.prototype, String(member)) ?? [];
}

function describeLoss(controller: Class, diagnosis: Diagnosis): LostDeclaration {
  const { declaration, cause, explanation, isUnprotected = false } = diagnosis;
  const name = String(declaration.member);
  const types = typeNamesOf(diagnosis.events ?? eventsOf(controller, declaration));
  const harm = isUnprotected
    ? `would get ${quoteTypes(types)} without verification or deduplication`
    : `will not get ${quoteTypes(types)} as "${declaration.consumer}"`;
  const message = `${controller.name}.${name} ${harm}, because ${explanation}`;
  return { controller, name, declaration, cause, types, isUnprotected, message };
}
