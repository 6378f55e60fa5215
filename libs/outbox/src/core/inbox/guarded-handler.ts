import type { ListenerForm } from '../config/module-options.js';
import type { EventDefinition } from '../event/definition.js';
import type { ReceivedEvent } from '../event/envelope.js';
import type { InboxTelemetry } from '../telemetry/inbox-telemetry.js';
import type { ConsumerHealth } from './consumer-health.js';
import type { InboxService } from './inbox.service.js';
import type { StalePolicy } from './inbox-message.js';
import type { ResolvedInboxOptions } from './inbox-options.js';
import type { InboxShutdown } from './inbox-shutdown.js';
import type { InboxSource } from './inbox-source.js';

export interface InboxServices {
  readonly options: ResolvedInboxOptions;
  /** Set in OutboxTestingModule, where the events of a listener share no numbering, and so cannot be stale by default. */
  readonly isInMemory?: boolean;
  readonly service: InboxService;
  readonly health: ConsumerHealth;
  readonly shutdown: InboxShutdown;
  readonly telemetry: InboxTelemetry;
  /** Absent in OutboxTestingModule. */
  readonly failures?: Parking;
}

interface RouteFailure {
  readonly error: unknown;
  readonly handler: GuardedHandler;
  readonly event: ReceivedEvent;
}

interface Parking {
  /** Parks an event without reporting it, in a transaction of its own. Returns a function that removes it again. */
  parkUntilCommit(failure: RouteFailure, message: UncommittedMessage): Promise<() => Promise<void>>;
  /** Parks an event that its sender will not deliver again, as soon as the database is available. */
  parkAcknowledged(failure: RouteFailure, message: UncommittedMessage): void;
}

interface UncommittedMessage {
  readonly source: string;
  readonly body: Buffer;
}

/** A method that InboxGuard guards, as its decorators describe it. It is built once, at startup. */
export interface GuardedHandler {
  readonly inbox: InboxServices;
  /** The class and the method. Subclasses that inherit a method are separate handlers. */
  readonly controller: object;
  readonly method: object;
  /** `ShippingController.onOrderPlaced`, for messages. */
  readonly where: string;
  readonly consumer: string;
  readonly keepResult: boolean;
  /** False if a broker's event need not wait for the earlier ones of its aggregate. */
  readonly ordered?: boolean | 'arrival-per-process' | undefined;
  readonly onStale?: StalePolicy | undefined;
  /** The listener options. Set if the dispatcher calls the method: for a listener and for a background route. */
  readonly form: ListenerForm | undefined;
  readonly isBackground: boolean;
  /** The largest HTTP body, if it differs from that of the module. */
  readonly maxBodyBytes: number | undefined;
  /** The event types that the handler accepts; undefined means all. */
  readonly types: ReadonlySet<string> | undefined;
  /** The classes that `@InboxEvent` names for a type, in ascending order of version. */
  classesOf(type: string): readonly EventDefinition[] | undefined;
  /** The classes of `@InboxEvent` and of `events`. Their sensitive fields are masked. */
  readonly knownClasses?: readonly EventDefinition[];
  /** Absent for the default formats. @throws ConfigurationError if the source cannot be created. */
  readonly source?: (() => InboxSource) | undefined;
  /** Throws if the handler's return value reports a failure, which rolls the transaction back. */
  readonly checkResult?: ((result: unknown) => void) | undefined;
}
