import 'reflect-metadata';
import {
  CONTROLLER_WATERMARK,
  GUARDS_METADATA,
  METHOD_METADATA,
  PARAMTYPES_METADATA,
  PATH_METADATA,
} from '@nestjs/common/constants.js';
import type { DiscoveryService, MetadataScanner } from '@nestjs/core';
import { isClassNamed } from '../../support/class-name.js';
import { DeliveryError } from '../../support/errors.js';
import { InboxGuard } from '../nest/inbox.guard.js';
import { isInProcessHandler } from '../nest/on-outbox-event.decorator.js';

/** A method of a controller or provider, and how Nest calls it. */
export interface HandlerMethod {
  readonly controller: { readonly name: string; readonly prototype: object };
  readonly name: string;
  readonly method: object;
  /** `ShippingController.onOrderPlaced`, for messages. */
  readonly where: string;
  /** Nest's servers call only the methods of controllers. */
  readonly isOfController: boolean;
  /** Whether InboxGuard is on the method or its class. */
  readonly isGuarded: boolean;
  /** Whether it is an HTTP route. A guarded class may have other methods too. */
  readonly isRoute: boolean;
  /** Whether it is an `@OnOutboxEvent` listener. */
  readonly isInProcess: boolean;
  /** Undefined unless it handles broker messages. */
  readonly subscription: Subscription | undefined;
  /** The options of golevelup's decorator, if the method has one. */
  readonly golevelup: GolevelupHandler | undefined;
}

/** A handler of messages, by the metadata of `@EventPattern`, `@MessagePattern` and golevelup's `@RabbitSubscribe`. */
interface Subscription {
  /** The id of the transport that the handler is limited to; undefined if it receives from every server. */
  readonly transportId: unknown;
  /** True for a `@MessagePattern`, whose caller may wait for a reply. */
  readonly isRequest: boolean;
}

/** Metadata keys of `@nestjs/microservices`, which is optional. */
const PATTERN_METADATA = 'microservices:pattern';
const EXTRAS_METADATA = 'microservices:pattern_extras';
const HANDLER_TYPE_METADATA = 'microservices:handler_type';
const TRANSPORT_METADATA = 'microservices:transport';
const EVENT_HANDLER = 2;
/** The subscription of a golevelup handler. Its transport id matches no Nest server. */
const GOLEVELUP: Subscription = { transportId: Symbol('golevelup'), isRequest: false };

/** Every method of every controller and provider of the application, inherited ones included. */
export function discoverMethods(discovery: DiscoveryService, scanner: MetadataScanner): HandlerMethod[] {
  const controllers = new Set<unknown>(discovery.getControllers().map(({ metatype }) => metatype));
  const classes = new Set([...controllers, ...discovery.getProviders().map(({ metatype }) => metatype)]);
  return [...classes].flatMap((type) =>
    methodsOf(type, scanner).map((method) => ({ ...method, isOfController: controllers.has(type) })),
  );
}

/** The methods of a provider's class, inherited ones included. None if `type` is not a class. */
export function methodsOf(type: unknown, scanner: MetadataScanner): HandlerMethod[] {
  if (!isClass(type)) return [];
  return scanner
    .getAllMethodNames(type.prototype)
    .map((name) => ({ ...describeMethod(type, name), isOfController: false }));
}

/**
 * Whether a handler that Nest adds to a server is this method. Nest takes `pattern` and `extras` from the method's
 * metadata, which is read again here because applications change it at startup to make topics configurable.
 */
export function isRegisteredAs({ method, isOfController }: HandlerMethod, pattern: unknown, extras: unknown): boolean {
  const patterns: unknown[] = [Reflect.getMetadata(PATTERN_METADATA, method) ?? []].flat();
  return isOfController && patterns.includes(pattern) && Reflect.getMetadata(EXTRAS_METADATA, method) === extras;
}

/** Whether the method receives messages. A guard on a class also covers its helper methods, which do not. */
export function isCalled({ isRoute, isInProcess, subscription }: Omit<HandlerMethod, 'isOfController'>): boolean {
  return isRoute || isInProcess || subscription !== undefined;
}

/** Whether the method's class is a controller that another class injects, and so is listed as a provider on purpose. */
export function isInjectedController({ controller }: HandlerMethod, all: readonly HandlerMethod[]): boolean {
  return (
    Reflect.hasMetadata(CONTROLLER_WATERMARK, controller) &&
    all.some((other) => Reflect.getMetadata(PARAMTYPES_METADATA, other.controller)?.includes(controller))
  );
}

export function describeMethod(
  controller: HandlerMethod['controller'],
  name: string,
): Omit<HandlerMethod, 'isOfController'> {
  // MetadataScanner lists only names whose value is a function.
  const method = (controller.prototype as Record<string, object>)[name] as object;
  const golevelup = findGolevelupHandler(method);
  return {
    controller,
    name,
    method,
    where: `${controller.name}.${name}`,
    isGuarded: [...guardsOf(controller), ...guardsOf(method)].some(isInboxGuard),
    isRoute: Reflect.hasMetadata(PATH_METADATA, method) && Reflect.hasMetadata(METHOD_METADATA, method),
    isInProcess: isInProcessHandler(method),
    subscription: subscriptionOf(method) ?? (golevelup && GOLEVELUP),
    golevelup,
  };
}

function subscriptionOf(method: object): Subscription | undefined {
  if (Reflect.getMetadata(PATTERN_METADATA, method) === undefined) return undefined;
  return {
    transportId: Reflect.getMetadata(TRANSPORT_METADATA, method),
    isRequest: Reflect.getMetadata(HANDLER_TYPE_METADATA, method) !== EVENT_HANDLER,
  };
}

export function guardsOf(target: object): readonly unknown[] {
  return (Reflect.getMetadata(GUARDS_METADATA, target) as readonly unknown[] | undefined) ?? [];
}

/** Gives a spy or stand-in the metadata of a method, by which Nest finds its enhancers and the inbox its message. */
export function withMetadataOf(declared: object, method: (...args: unknown[]) => unknown): typeof method {
  function decorated(this: unknown, ...args: unknown[]): unknown {
    return method.apply(this, args);
  }
  for (const key of Reflect.getMetadataKeys(declared)) {
    Reflect.defineMetadata(key, Reflect.getMetadata(key, declared), decorated);
  }
  return decorated;
}

export function isInboxGuard(guard: unknown): boolean {
  return (
    guard === InboxGuard || guard instanceof InboxGuard || (isClass(guard) && guard.prototype instanceof InboxGuard)
  );
}

export function isClass(value: unknown): value is HandlerMethod['controller'] {
  return typeof value === 'function' && typeof value.prototype === 'object' && value.prototype !== null;
}

/** The options of `@RabbitSubscribe` and `@RabbitRPC` (`@golevelup/nestjs-rabbitmq`) that the inbox reads. */
export interface GolevelupHandler {
  readonly type?: 'subscribe' | 'rpc';
  /** The key of the handler's settings in the options of golevelup's module. */
  readonly name?: string;
  /** Name of the connection that the handler is limited to. */
  readonly connection?: string;
  readonly errorBehavior?: string;
  readonly errorHandler?: unknown;
  readonly batchOptions?: unknown;
  readonly allowNonJsonMessages?: boolean;
  readonly deserializer?: (body: Buffer, message?: unknown) => unknown;
  readonly queue?: string;
  readonly queueOptions?: {
    readonly arguments?: Readonly<Record<string, unknown>>;
    readonly consumerOptions?: { readonly noAck?: boolean; readonly arguments?: Readonly<Record<string, unknown>> };
  };
}

/** golevelup's metadata key. It is matched as text, so that the optional package need not be imported. */
const HANDLER_METADATA = 'Symbol(RABBIT_HANDLER)';

function findGolevelupHandler(method: object): GolevelupHandler | undefined {
  const key: unknown = Reflect.getMetadataKeys(method).find((one) => String(one) === HANDLER_METADATA);
  return key === undefined ? undefined : (Reflect.getMetadata(key, method) as GolevelupHandler);
}

/** Rolls back the transaction of a handler that returned golevelup's `Nack`. */
export function throwIfNack(result: unknown): void {
  if (
    typeof result === 'object' &&
    result !== null &&
    isClassNamed(result.constructor, 'Nack') &&
    'requeue' in result
  ) {
    throw new DeliveryError(
      'The handler returned a Nack. Throw the cause instead, or NonRetryableError to park the message at once.',
    );
  }
}
