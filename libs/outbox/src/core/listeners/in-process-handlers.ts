import type { ReceivedEvent } from '../event/envelope.js';
import {
  type BatchDelivery,
  type BatchOutcome,
  BEFORE_CALL,
  type EventHandlers,
  type HandlerAttempt,
  type HandlerSlots,
} from '../event/handlers.js';
import type { InboxHandlers, RegisteredHandler } from '../inbox/discovery/inbox-handlers.js';
import {
  findMissingEnhancers,
  isInstanceOfClass,
  isSingleton,
  type ReplacedListener,
  standInFor,
} from '../inbox/discovery/replaced-listeners.js';
import type { GuardedHandler } from '../inbox/guarded-handler.js';
import type { HandlerCall, HandlerCaller } from '../inbox/nest/handler-caller.js';
import { fromStoredEvent, isStoredEvent } from '../inbox/routes/background-event.js';
import { ConfigurationError, RetryLaterError } from '../support/errors.js';
import { BatchRun } from './batch-run.js';
import { explainRequestScope } from './diagnostics/request-scoped.js';
import { IsolatingBatchRun } from './isolating-batch-run.js';
import { deferUnlessDuplicate, Listener } from './listener.js';
import type { ListenerSlots } from './listener-slots.js';

/** The methods of one consumer. They all have the same `transaction` and `batch` options. */
interface Consumer {
  readonly listeners: Listener[];
  readonly backgroundRoutes: Listener[];
  readonly needsSlot: boolean;
  /** See BatchRun. */
  readonly smallerSizes: Map<string, number>;
}

/** The methods that the dispatcher calls: `@OnOutboxEvent` listeners and background routes. */
export class InProcessHandlers implements EventHandlers {
  private byName: ReadonlyMap<string, Consumer> | undefined;
  /** By consumer: why one of its methods cannot be called. */
  private readonly problems = new Map<string, string>();

  constructor(
    private readonly handlers: InboxHandlers,
    private readonly caller: HandlerCaller,
    private readonly sharedSlots: ListenerSlots,
  ) {}

  get consumers(): readonly string[] {
    return [...this.prepare().keys()];
  }

  /** The other methods also call `prepare()`, because the dispatcher may start first and a unit test may skip this hook. */
  onApplicationBootstrap(): void {
    this.prepare();
  }

  slots(consumer: string): HandlerSlots | undefined {
    return this.prepare().get(consumer)?.needsSlot ? this.sharedSlots : undefined;
  }

  listenersOf(consumer: string): readonly Listener[] {
    return this.prepare().get(consumer)?.listeners ?? [];
  }

  /** A dispatcher asks at startup. A process that only emits does not, and so may provide a class that it could not call. */
  requireCallable(consumer: string): void {
    this.prepare();
    const problem = this.problems.get(consumer);
    if (problem !== undefined) throw new ConfigurationError(problem);
  }

  typesOf(consumer: string): ReadonlySet<string> | undefined {
    const listeners = this.prepare().get(consumer)?.listeners;
    return listeners && new Set(listeners.flatMap(({ handler }) => [...(handler.types ?? [])]));
  }

  takesBatches(consumer: string): boolean {
    return this.listenersOf(consumer)[0]?.form.batch !== undefined;
  }

  handle(consumer: string, event: ReceivedEvent, attempt?: HandlerAttempt): Promise<'processed' | 'duplicate'> {
    const { listeners = [], backgroundRoutes = [] } = this.prepare().get(consumer) ?? {};
    const isStored = backgroundRoutes.length > 0 && isStoredEvent(consumer, event);
    const received = isStored ? fromStoredEvent(event) : event;
    const listener = (isStored ? backgroundRoutes : listeners).find((one) => one.takes(received));
    return listener?.handle(received, attempt) ?? deferUnlessDuplicate(this.handlers.inbox, consumer, event, received);
  }

  async handleBatch(
    consumer: string,
    deliveries: readonly BatchDelivery[],
    signal: AbortSignal,
  ): Promise<BatchOutcome[]> {
    const { listeners: [listener] = [], smallerSizes = new Map() } = this.prepare().get(consumer) ?? {};
    if (listener === undefined) {
      return Promise.all(
        deliveries.map(({ event }) => this.handle(consumer, event).catch((error: unknown) => ({ error }))),
      );
    }
    const run = listener.form.batch?.isolate
      ? new IsolatingBatchRun(listener, smallerSizes, this.slots(consumer), signal)
      : new BatchRun(listener, smallerSizes, signal);
    const outcomes = await run.run(deliveries);
    if (signal.aborted) {
      // Occupy a slot until the rollback has ended, because the connection is still in use.
      void run.finished.finally(this.slots(consumer)?.occupy(consumer));
      listener.handler.inbox.shutdown.unfinished.add(run.finished);
    }
    return outcomes;
  }

  /** Builds the listeners on first use. */
  private prepare(): ReadonlyMap<string, Consumer> {
    if (this.byName !== undefined) return this.byName;
    this.handlers.register();
    const byName = new Map<string, Consumer>();
    for (const registered of this.handlers.all) {
      const { handler } = registered;
      const { form, isBackground } = handler;
      if (form === undefined) continue;
      const call = this.prepareCall(registered);
      const consumer = byName.get(handler.consumer) ?? {
        listeners: [],
        backgroundRoutes: [],
        needsSlot: form.transaction,
        smallerSizes: new Map(),
      };
      (isBackground ? consumer.backgroundRoutes : consumer.listeners).push(
        new Listener(handler, form, call, this.caller.watch),
      );
      byName.set(handler.consumer, consumer);
    }
    const ofBrokers = this.handlers.all.filter(({ method }) => method.subscription && !method.isInProcess);
    const ofListeners = [...byName.keys()].filter((name) => byName.get(name)?.needsSlot);
    this.sharedSlots.shareAmong(new Set([...ofListeners, ...ofBrokers.map(({ handler }) => handler.consumer)]).size);
    this.byName = byName;
    return byName;
  }

  private prepareCall({ method, handler, replaced }: RegisteredHandler): HandlerCall | undefined {
    const provider = replaced?.provider ?? this.handlers.wrapperOf(method.controller);
    if (provider?.isDependencyTreeStatic() === false && !this.handlers.instanceOf(method.controller)) {
      return this.failingCall(handler, explainRequestScope(provider));
    }
    if (replaced === undefined) {
      const instance = this.handlers.instanceOf(method.controller);
      return (
        instance && withCheck(instance, this.caller.prepare(instance, method, { skipsEnhancers: handler.isBackground }))
      );
    }
    return this.prepareReplacement(replaced, handler);
  }

  private prepareReplacement(replaced: ReplacedListener, handler: GuardedHandler): HandlerCall {
    const { method, provider } = replaced;
    if (!isSingleton(provider)) return this.failingCall(handler, 'its provider is transient. Make it a singleton.');
    const standIn = standInFor(replaced, () => {
      // Another process has queued the event, and may have the real listener.
      throw new RetryLaterError(`the replacement of ${method.where} lacks that method in this process.`, 60_000);
    });
    if (!isInstanceOfClass(replaced)) return this.caller.prepare(standIn, method, { skipsEnhancers: true });
    const missing = findMissingEnhancers(replaced);
    if (missing.length > 0) {
      return this.failingCall(
        handler,
        `Nest does not create ${missing.join(' and ')} for a custom provider. List the listener's class itself in "providers".`,
      );
    }
    const call = this.caller.prepare(standIn, method);
    const admitAndCall: HandlerCall = (message, data, context) => {
      message.admit(); // Nest may not have created InboxGuard either.
      return call(message, data, context);
    };
    return Object.assign(admitAndCall, { hasEnhancers: call.hasEnhancers });
  }

  private failingCall({ consumer, where }: GuardedHandler, cause: string): HandlerCall {
    const problem = `${where} would fail for every event, because ${cause}`;
    this.problems.set(consumer, problem);
    return () => Promise.reject(new ConfigurationError(problem));
  }
}

function withCheck(instance: { [BEFORE_CALL]?(): Promise<void> }, call: HandlerCall): HandlerCall {
  if (!(BEFORE_CALL in instance)) return call;
  const checkAndCall: HandlerCall = async (...args) => {
    await instance[BEFORE_CALL]?.();
    return call(...args);
  };
  return Object.assign(checkAndCall, { hasEnhancers: call.hasEnhancers });
}
