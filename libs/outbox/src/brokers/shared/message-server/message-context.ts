import { BaseRpcContext } from '@nestjs/microservices';

/** A message as received from a broker. */
export interface ConsumedMessage {
  /** A human-readable description of its origin. */
  readonly source: string;
  readonly contentType: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: Buffer;
}

/** What a broker knows of one delivery, and how it is settled. Only one of the two methods is called, once. */
export interface Settlement {
  readonly isRedelivered?: boolean;
  readonly isNearDeliveryLimit?: boolean;
  accept(): Promise<void>;
  /** Requests a redelivery after at least `delayMs`. */
  deliverAgain(delayMs: number): Promise<void>;
}

/**
 * The `@Ctx()` value in the library's servers. A message is settled once: by the inbox after the commit, or otherwise
 * by the server when the handler ends. For the message of an inbox handler, `accept()` does nothing, `deliverAgain()`
 * fails the running attempt, and `signal` is that of `@InboxAttempt()`.
 *
 * The context of a custom server needs `getMessage()`, `accept()` and `deliverAgain()`. These members are optional:
 *
 * - `signal` aborts when the server closes, and enables holding and ordering. Add it only if a running message stays reserved.
 * - `idle(wait)` frees the message's concurrency slot until the promise resolves.
 * - `isRedelivered` enables the search for a message that kills the process.
 * - `isNearDeliveryLimit`, together with `signal`, makes the inbox retry a failing message in the process.
 *
 * For the health check, the server itself can have `health()`, which returns `{ state, reason }` with a state of `'up'` or `'down'`.
 */
export class MessageContext extends BaseRpcContext<[ConsumedMessage]> {
  #isSettled = false;
  /** A handler has called `accept()` on a reserved message, which is then settled as far as handlers can tell. */
  #seemsAccepted = false;
  #acknowledgement: Promise<void> | undefined;

  constructor(
    message: ConsumedMessage,
    private readonly settlement: Settlement,
    /** Aborts if the server starts closing while the message is processed. A waiting handler should then throw or call `deliverAgain()`. */
    readonly signal: AbortSignal = new AbortController().signal,
    /** Lets another message use this one's concurrency slot until `wait` resolves. The message stays reserved. */
    readonly idle: (wait: Promise<unknown>) => Promise<void> = (wait) => wait.then(() => undefined),
  ) {
    super([message]);
  }

  /** Returns the original message. */
  getMessage(): ConsumedMessage {
    return this.getArgByIndex(0);
  }

  /** Whether the broker has delivered the message before. */
  get isRedelivered(): boolean {
    return this.settlement.isRedelivered ?? false;
  }

  /** Whether the broker will soon stop redelivering the message. False if its limit is not known. */
  get isNearDeliveryLimit(): boolean {
    return this.settlement.isNearDeliveryLimit ?? false;
  }

  /** Whether the message was already acknowledged or released for redelivery. */
  get isSettled(): boolean {
    return this.#isSettled || this.#seemsAccepted;
  }

  /** @internal The inbox has intercepted a call of `accept()`, or begins a new attempt. */
  setSeemsAccepted(seemsAccepted: boolean): void {
    this.#seemsAccepted = seemsAccepted;
  }

  /** Acknowledges the message, unless it is already settled. */
  async accept(): Promise<void> {
    if (this.#isSettled) return;
    this.#isSettled = true;
    this.#acknowledgement = this.settlement.accept();
    await this.#acknowledgement;
  }

  /** Whether `accept()` was called, and the broker confirmed it or the inbox has taken over the acknowledgement. */
  async wasAcknowledged(): Promise<boolean> {
    return (this.#seemsAccepted && !this.#isSettled) || this.wasConfirmed();
  }

  /** @internal Whether the broker has confirmed an acknowledgement. */
  async wasConfirmed(): Promise<boolean> {
    if (this.#acknowledgement === undefined) return false;
    const [{ status }] = await Promise.allSettled([this.#acknowledgement]);
    return status === 'fulfilled';
  }

  /** Requests a redelivery after `delayMs`, unless the message is already settled. */
  async deliverAgain(delayMs: number): Promise<void> {
    if (this.#isSettled) return;
    this.#isSettled = true;
    await this.settlement.deliverAgain(Math.max(0, delayMs));
  }
}
