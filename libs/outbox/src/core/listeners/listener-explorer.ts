import { Logger, type OnModuleInit } from '@nestjs/common';
import { PATH_METADATA } from '@nestjs/common/constants.js';
import { type DiscoveryService, MetadataScanner } from '@nestjs/core';
import type { FeatureRoutes } from '../config/feature-routes.js';
import type { OutboxRootOptions } from '../config/module-options.js';
import type { AcceptedType, DeclaredListener } from '../config/resolve-routing.js';
import { type EventClass, findEventDefinition } from '../event/definition.js';
import type { EventQueue } from '../event/handlers.js';
import { type FormedListener, groupForms, takenClassesOf } from '../inbox/discovery/describe-handler.js';
import { findLostDeclarations, type LostDeclaration } from '../inbox/discovery/lost-declarations.js';
import {
  classesBehind,
  findReplacedListeners,
  isImplemented,
  type ReplacedListener,
} from '../inbox/discovery/replaced-listeners.js';
import { type ConsumerDeclaration, findConsumer } from '../inbox/nest/inbox.decorator.js';
import { isInProcessHandler } from '../inbox/nest/on-outbox-event.decorator.js';
import { inboxParametersOf } from '../inbox/nest/parameter.decorators.js';
import { storedTypeOf } from '../inbox/routes/background-event.js';
import { ConfigurationError } from '../support/errors.js';
import { logLine } from '../support/log-text.js';

interface FoundListener extends DeclaredListener {
  readonly methodName: string;
}

/** Finds the listeners that the `listeners` option routes to, and fails at startup if one would miss its events. */
export class ListenerExplorer implements OnModuleInit {
  readonly listeners: readonly DeclaredListener[];
  /** The listeners that the `listeners` option would route, if it is not set. */
  readonly unrouted: readonly DeclaredListener[];
  /** The listeners whose decorators have no effect, so that nothing routes their events. */
  private readonly lost: readonly LostDeclaration[];
  /** The decorator options of each consumer's listeners, including listeners that are routed manually. */
  readonly forms: ReadonlyMap<string, readonly FormedListener[]>;
  private readonly scanner = new MetadataScanner();
  private readonly provided: ReadonlySet<unknown>;
  /** The value of `listeners.classes`, if it is a list. */
  private readonly listed: readonly unknown[];
  /** The listeners of replaced providers. Those of a listed class are left to another process. */
  private readonly replaced: readonly FoundListener[];

  constructor(
    private readonly discovery: DiscoveryService,
    private readonly options: OutboxRootOptions | undefined,
    private readonly features: FeatureRoutes,
  ) {
    this.provided = new Set(
      [...discovery.getControllers(), ...discovery.getProviders()].map(({ metatype }) => metatype),
    );
    const classes = typeof options?.listeners === 'object' ? options.listeners?.classes : undefined;
    this.listed = Array.isArray(classes) ? classes : [];
    this.lost = [...this.provided, ...this.listed]
      .flatMap(findLostDeclarations)
      .filter(({ declaration }) => declaration.decorator !== '@Inbox');
    this.replaced = findReplacedListeners(discovery)
      .filter(({ method }) => !this.listed.includes(method.controller))
      .flatMap((one) => this.describeReplaced(one));
    this.listeners = options?.listeners ? this.discover(options) : [];
    const declared = [...[...this.provided].flatMap((candidate) => this.listenersOf(candidate)), ...this.replaced];
    this.unrouted = options?.listeners ? [] : declared;
    this.forms = withRemoteOrder(groupForms(declared), this.listeners);
  }

  /** Rejects listeners from `useFactory` or `useValue` that their token does not declare: routes are already fixed. */
  onModuleInit(): void {
    for (const replaced of findReplacedListeners(this.discovery)) {
      const { where, controller } = replaced.method;
      if (isImplemented(replaced) || this.listed.includes(controller)) continue;
      new Logger('OutboxListeners').warn(
        `${where} is a listener, but the provider that replaces its class lacks that method, so it gets no events. Add the method to the replacement if it should get them.`,
      );
    }
    if (!this.options?.listeners) return;
    for (const provider of this.discovery.getProviders()) {
      const { instance, token } = provider;
      const type: unknown = Object.getPrototypeOf(instance ?? {})?.constructor;
      // A listed class that a factory creates is no replacement, and would wait for another process.
      const [missed] =
        type === token && this.listed.includes(type)
          ? this.listenersOf(type)
          : this.addedBy(type, classesBehind(provider));
      if (missed === undefined || missed.isProvided) continue;
      throw new ConfigurationError(
        `${missed.where} would receive no events, because its class is provided with useFactory or useValue. List the class in "providers", or use useClass.`,
      );
    }
    this.refuseLostRemoteListeners();
    const remote = this.listeners.filter(({ isProvided }) => !isProvided).map(({ where }) => where);
    if (remote.length === 0) return;
    new Logger('OutboxListeners').log(
      logLine('queuing events for listeners in other processes', { listeners: remote.join(', ') }),
    );
  }

  /** This process would queue no events for them. The inbox checks those of provided classes. */
  private refuseLostRemoteListeners(): void {
    for (const { controller, name, cause, declaration, message } of this.lost) {
      const hasBase = this.listeners.some(
        (one) => one.consumer === declaration.consumer && one.where.endsWith(`.${name}`),
      );
      if (this.provided.has(controller) || cause === 'mocked' || (cause === 'overridden' && hasBase)) continue;
      throw new ConfigurationError(message);
    }
  }

  private discover({ listeners, dispatcher }: OutboxRootOptions): readonly DeclaredListener[] {
    const classes = typeof listeners === 'object' ? listeners.classes : undefined;
    if (classes === undefined && dispatcher?.enabled === false) {
      throw new ConfigurationError(
        `The dispatcher is disabled, so listeners run in another process, and this one must queue their events. Set "listeners.classes" to one list of all listener classes, and share that list between all processes.`,
      );
    }
    const found = [...this.provided].flatMap((candidate) => this.listenersOf(candidate));
    if (classes === undefined || classes === 'provided') return [...found, ...this.replaced];
    if (!Array.isArray(classes))
      throw new ConfigurationError(`"listeners.classes" must be a list of classes or 'provided'.`);
    // A listener whose destination comes from `forFeature()` need not be listed: every process has its routes.
    const [unlisted] = [...this.provided]
      .filter((one) => !classes.includes(one))
      .flatMap((one) => this.addedBy(one, this.listedClassesBehind(one)))
      .filter(({ consumer }) => !this.features.some(({ destinations }) => destinations?.[consumer]));
    if (unlisted !== undefined) {
      throw new ConfigurationError(
        `${unlisted.where} is a listener, but "listeners.classes" omits its class, so other processes would not queue its events. Add the class.`,
      );
    }
    const ofListed = classes.flatMap((listed, index) => {
      const declared = this.listenersOf(listed);
      if (declared.length > 0) return declared;
      throw new ConfigurationError(
        findLostDeclarations(listed)[0]?.message ??
          `listeners.classes[${index}] has no @OnOutboxEvent method and no background route. Remove it, or check for a circular import.`,
      );
    });
    return [...ofListed, ...this.replaced];
  }

  /** The listed classes that `type` replaces. */
  private listedClassesBehind(type: unknown): unknown[] {
    const providers = this.discovery.getProviders().filter(({ metatype }) => metatype === type);
    return providers.flatMap(classesBehind).filter((replaced) => this.listed.includes(replaced));
  }

  /** The listeners of a class, apart from those that it shares with the classes that it replaces. */
  private addedBy(type: unknown, replaced: readonly unknown[]): FoundListener[] {
    const own = this.listenersOf(type);
    const shared = own.length === 0 ? [] : replaced.flatMap((one) => this.listenersOf(one));
    return own.filter(
      ({ methodName, consumer }) => !shared.some((one) => one.methodName === methodName && one.consumer === consumer),
    );
  }

  private describeReplaced(replaced: ReplacedListener): FoundListener[] {
    return this.listenersOf(replaced.method.controller)
      .filter(({ methodName }) => methodName === replaced.method.name)
      .map((listener) => ({
        ...listener,
        isProvided: true,
        isImplemented: () => isImplemented(replaced) && !replaced.isSuperseded(),
      }));
  }

  private listenersOf(candidate: unknown): FoundListener[] {
    if (typeof candidate !== 'function' || typeof candidate.prototype !== 'object') return [];
    return this.scanner.getAllMethodNames(candidate.prototype).flatMap((name) => {
      const method: object = candidate.prototype[name];
      const declaration = findConsumer(method) ?? findConsumer(candidate);
      const isBackgroundRoute = Boolean(declaration?.background) && Reflect.hasMetadata(PATH_METADATA, method);
      if (declaration?.form === undefined || !(isInProcessHandler(method) || isBackgroundRoute)) return [];
      const parameters = inboxParametersOf(candidate.prototype, name) ?? [];
      // A background route stores its events for its own destination, so nothing is routed to it.
      const events = isBackgroundRoute ? [] : (declaration.events ?? parameters);
      return {
        owner: candidate,
        accepted: acceptedTypesOf(declaration, parameters).map((one) => ({
          ...one,
          queuedType: isBackgroundRoute ? storedTypeOf(declaration.consumer, one.type) : one.type,
        })),
        hasSource: isBackgroundRoute && declaration.source !== undefined,
        takenClasses: isBackgroundRoute ? [] : takenClassesOf(candidate.prototype, name),
        consumer: declaration.consumer,
        form: declaration.form,
        events: events.filter((event) => typeof event !== 'string'),
        methodName: name,
        where: `${candidate.name}.${name}`,
        isProvided: this.provided.has(candidate),
        isBackgroundRoute,
      };
    });
  }
}

/** A type that `events` gives as text can have its class in a parameter. The inbox reports a class without `@OutboxEvent`. */
function acceptedTypesOf(
  { events }: ConsumerDeclaration,
  parameters: readonly EventClass[],
): Omit<AcceptedType, 'queuedType'>[] {
  const known = parameters.flatMap((eventClass) => findEventDefinition(eventClass) ?? []);
  return (events ?? parameters).flatMap((event) => {
    const definition =
      typeof event === 'string' ? known.find(({ type }) => type === event) : findEventDefinition(event);
    const type = typeof event === 'string' ? event : definition?.type;
    return type === undefined ? [] : { type, definition };
  });
}

/** Adds the `ordered` of listeners in other processes, which an emit needs. Their other settings concern only their dispatcher. */
function withRemoteOrder(
  provided: ListenerExplorer['forms'],
  listeners: readonly DeclaredListener[],
): ListenerExplorer['forms'] {
  const forms = new Map(provided);
  for (const listener of listeners) {
    const { ordered } = listener.form.settings;
    const known = forms.get(listener.consumer) ?? [];
    if (ordered === undefined || known.some(({ form }) => form.settings.ordered !== undefined)) continue;
    const form = { ...listener.form, batch: undefined, settings: { ordered } };
    forms.set(listener.consumer, [...known, { ...listener, form }]);
  }
  return forms;
}

/**
 * A process without an outbox emits nothing, so its listeners miss nothing that it could see.
 *
 * @throws ConfigurationError if no outbox of the application has an in-process destination for a listener.
 */
export function checkIdleListeners(
  listeners: readonly { readonly consumer: string; readonly where: string }[],
  queues: readonly EventQueue[],
): void {
  // Not `listeners: true`: this application has an InboxModule, whose handlers would lose their global enhancers.
  const option = 'listeners: { transport: new InProcessTransport() }';
  for (const { consumer, where } of listeners) {
    if (queues.some((queue) => queue.delivers(consumer))) continue;
    const problem = `${where} listens as "${consumer}", but will receive no events, because OutboxModule`;
    if (queues.length > 0) {
      throw new ConfigurationError(
        `${problem} has no in-process destination with that name. Add to its options ${option}.`,
      );
    }
    new Logger('OutboxListeners').warn(`${problem} is not imported. Import it with ${option}.`);
  }
}
