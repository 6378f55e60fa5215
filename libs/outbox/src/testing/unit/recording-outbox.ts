import type { EntityManager } from 'typeorm';
import type { OutboxRootOptions } from '../../core/config/module-options.js';
import { resolveOptions } from '../../core/config/resolved-options.js';
import { attachOutbox } from '../../core/emit/emits-event.decorator.js';
import { isEvents, OutboxService } from '../../core/emit/outbox.service.js';
import type { EmitOptions } from '../../core/emit/prepare-event.js';
import type { EventClass, EventDefinition } from '../../core/event/definition.js';
import { LocalNotifier } from '../../core/support/background.js';
import { checkOptions, type OptionNames } from '../../core/support/options.js';
import { OutboxTelemetry } from '../../core/telemetry/outbox-telemetry.js';
import type { EmittedEvent } from '../test-store.js';
import { MemoryEventStore } from './memory-event-store.js';
import { MemoryTransactions } from './memory-transactions.js';

/** Settings of an outbox without a database. */
export interface RecordingOutboxOptions {
  /** Mock of the EntityManager that `transaction()` and `@InboxTransaction()` supply. By default its methods throw. */
  readonly manager?: object;
  /** Largest payload, as in OutboxModule; default 1 MiB. */
  readonly maxPayloadBytes?: number;
  /** Returns headers for every event, as in OutboxModule. */
  readonly headers?: OutboxRootOptions['headers'];
}

export const RECORDING_OPTION_NAMES: OptionNames<RecordingOutboxOptions> = {
  manager: 'opaque',
  maxPayloadBytes: true,
  headers: true,
};

/**
 * An OutboxService for unit tests, which keeps events in memory. It validates them as in production and drops those of a
 * managed transaction that fails. It needs no routes, and records an event that is emitted outside a transaction
 * immediately.
 */
export class RecordingOutbox extends OutboxService {
  /** @internal */
  readonly transactions: MemoryTransactions;
  /** @internal OutboxTestingModule sets it. */
  hasListener: (eventClass: EventClass) => boolean = () => false;
  /** @internal The classes that listeners name. OutboxTestingModule sets them. */
  listened: readonly EventDefinition[] = [];
  private readonly log: MemoryEventStore;

  constructor(given: RecordingOutboxOptions = {}) {
    checkOptions('RecordingOutbox', given, RECORDING_OPTION_NAMES);
    const { manager, maxPayloadBytes, headers } = given;
    const transactions = new MemoryTransactions(manager);
    const log = new MemoryEventStore(transactions);
    const options = resolveOptions({ destinations: {}, routes: [], maxPayloadBytes, headers });
    const definitionOf = (type: string, version?: number): EventDefinition | undefined =>
      this.listened.find((one) => one.type === type && one.version === version);
    const routes = { ...options.routes, destinationsOf: () => [], definitionOf };
    super(
      transactions,
      log,
      log,
      { ...options, routes, listenerClasses: { has: (eventClass) => this.hasListener(eventClass) } },
      new LocalNotifier(() => undefined),
      undefined,
      new OutboxTelemetry(),
    );
    this.transactions = transactions;
    this.log = log;
  }

  /** The recorded events, oldest first. Those of a managed transaction appear when it has succeeded. */
  get events(): readonly EmittedEvent[] {
    return [...this.log.events];
  }

  /** Removes the recorded events and dedupe keys. */
  clear(): void {
    this.log.clear();
  }

  /** Makes the `@EmitsEvent` methods of an instance created with `new` record here, and returns the instance. */
  attach<T extends object>(instance: T): T {
    attachOutbox(instance, this);
    return instance;
  }

  /** Validates and records events. The manager may be any mock. */
  override emit(events: object | readonly object[], options?: EmitOptions): Promise<string[]>;
  override emit(manager: EntityManager, events: object | readonly object[], options?: EmitOptions): Promise<string[]>;
  override emit(first: object, second?: object, third?: EmitOptions): Promise<string[]> {
    return !isEvents(first) && isEvents(second) ? super.emit(second, third) : super.emit(first, second);
  }
}
