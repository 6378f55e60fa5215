import type { EventDefinition } from '../../event/index.js';
import type { InboxSource } from '../sources/inbox-source.js';

/** What the decorators of one guarded handler say. */
export interface GuardedHandler {
  /** `ShippingController.onOrderPlaced`, for messages. */
  readonly where: string;
  readonly consumer: string;
  readonly keepResult: boolean;
  readonly onStale?: 'skip' | 'park' | undefined;
  /** Somebody waits for its answer, and hears of its failure: a route, or a `@MessagePattern`. */
  readonly answersRequests: boolean;
  /** How many guarded handlers get each message that this one gets; 1 for a route. */
  readonly takersOfItsPattern: number;
  /** Types that it takes; undefined means all. */
  readonly types: ReadonlySet<string> | undefined;
  /** The classes that `@InboxEvent` names for a type, in ascending order of version. */
  classesOf(type: string): readonly EventDefinition[] | undefined;
  /** Absent for the default formats. @throws ConfigurationError if the source cannot be created. */
  readonly source?: (() => InboxSource) | undefined;
}

/** The handlers that belong to one inbox. */
export interface GuardedHandlers {
  /** Undefined until the application has started: what Nest loads later has no interceptor. */
  find(controller: unknown, handler: object): GuardedHandler | undefined;
}
