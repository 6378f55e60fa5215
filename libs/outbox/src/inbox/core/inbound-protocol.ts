import type { ExecutionContext } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import type { HandlerAttempt, ReceivedEvent } from '../../event/index.js';
import type { InboxSource } from '../sources/inbox-source.js';
import type { GuardedHandler } from './guarded-handler.js';
import type { InboxResult } from './inbox-message.js';
import type { Refusal } from './refusal.js';

/** A message that has been read. */
export interface Arrival {
  readonly context: ExecutionContext;
  readonly event: ReceivedEvent;
}

/** A handler that is about to run in its transaction. */
export interface HandlerCall {
  readonly handler: GuardedHandler;
  readonly event: ReceivedEvent;
  readonly manager: EntityManager;
}

/**
 * How one protocol brings a message in and is told what became of it. Contract: `read` lets nothing unproven in;
 * `settle` is called after the commit and only then; for every other message `refuse` is called once.
 */
export interface InboundProtocol {
  /** Whether a message that cannot be read is refused by the guard, or later, in the place of its handler. */
  readonly refusesAtTheDoor: boolean;

  /**
   * Authenticates the message and reads it. Returns a promise only for a source that verifies asynchronously.
   *
   * @throws InboxRefusedError when it never can be taken, InboxUnavailableError when it cannot be taken now.
   */
  read(context: ExecutionContext, source?: InboxSource): ReceivedEvent | Promise<ReceivedEvent>;

  /** Called only for handlers that have an `@InboxAttempt()` parameter. */
  attempt(context: ExecutionContext, call: HandlerCall): HandlerAttempt | Promise<HandlerAttempt>;

  /** Looks at what the handler returned, before the commit. @throws to undo what it did, when it says that it failed. */
  requireDone?(answer: unknown): void;

  /** Runs the attempts at a message, for a protocol whose `refuse` can ask for another one. */
  repeat?(handler: GuardedHandler, attempt: () => Promise<unknown>, arrival?: Arrival): Promise<unknown>;

  /** Settles an event of a type that the handler does not take. Absent where such an event is refused. */
  ignore?(context: ExecutionContext, handler: GuardedHandler): unknown;

  /** Tells the sender that the event is processed, now or before; returns the answer. */
  settle(context: ExecutionContext, handler: GuardedHandler, result: InboxResult<unknown>): unknown;

  /** Sees to it that the message is not lost. Returns the answer, or throws what tells the sender that it is still his. */
  refuse(context: ExecutionContext, refusal: Refusal): unknown;
}
