import { validate as isUuid } from 'uuid';
import {
  type AttemptRecord,
  ConfigurationError,
  type EventLogService,
  type EventState,
  type FoundEvent,
} from '../index.js';
import type { AttemptStore, StoredAttempt } from './attempt-store.js';
import { KEPT_ATTEMPTS } from './attempts.sql.js';
import {
  describeFailure,
  type Failure,
  readStoredError,
  type WebhookAttempt,
  type WebhookFailureReason,
} from './webhook-attempt.js';
import { InvalidWebhookRequestError, WebhookNotFoundError } from './webhook-errors.js';
import { DESTINATION, isWebhookType, MESSAGE_PREFIX } from './webhook-events.js';
import { checkDate, checkFields, reject } from './webhook-input.js';

/** One message to an endpoint. Everything in it is safe to show to the customer. */
export interface WebhookDelivery {
  /** The `webhook-id` header of its requests. */
  readonly id: string;
  readonly type: string;
  readonly createdAt: Date;
  /**
   * - `pending`: it waits to be sent.
   * - `retrying`: an attempt has failed, and the next one is at `nextAttemptAt`.
   * - `delivered`: the endpoint has responded with 2xx.
   * - `failed`: its attempts are spent, or the endpoint was disabled or no longer receives its type.
   * - `discarded`: `enable()` has discarded it, it has expired, or an operator discarded it.
   */
  readonly state: 'pending' | 'retrying' | 'delivered' | 'failed' | 'discarded';
  /** The last 20, oldest first. They contain no response body. */
  readonly failures: readonly (Omit<WebhookAttempt, 'response'> & { readonly error: string })[];
  /**
   * Why it is not delivered: the reason of its last failure. A pending message has one while it waits for a failing
   * endpoint, or for the sender, as when an operator has paused delivery.
   */
  readonly reason?: WebhookFailureReason;
  /** The reason in words. */
  readonly error?: string;
  /** When a retrying message is sent again. A pending message can have it too. */
  readonly nextAttemptAt?: Date;
  /** When it was last delivered, if that was recorded. */
  readonly deliveredAt?: Date;
}

/** A message with its body and its attempts. */
export interface WebhookDeliveryDetails extends Omit<WebhookDelivery, 'failures'> {
  /** The JSON text that was signed and sent. */
  readonly body: string;
  /** The last 20, oldest first, including those that succeeded. */
  readonly attempts: readonly WebhookAttempt[];
}

/** Selects a page of an endpoint's messages. All given conditions must hold. */
export interface WebhookDeliveryQuery {
  readonly state?: WebhookDelivery['state'];
  readonly type?: string;
  /** Created at or after this time. */
  readonly since?: Date;
  /** Created before this time. */
  readonly until?: Date;
  /** 1 to 10,000, default 50. */
  readonly limit?: number;
  /** `next` of the previous page. */
  readonly after?: string;
}

/** Any other state of an event is shown as `pending`. */
const EVENT_STATES: ReadonlyMap<WebhookDelivery['state'], EventState> = new Map([
  ['pending', 'pending'],
  ['retrying', 'retrying'],
  ['delivered', 'delivered'],
  ['failed', 'dead'],
  ['discarded', 'discarded'],
]);

const HELD_BY_SENDER = 'waiting until the sender resumes its requests.';

/** Shows an endpoint's messages to its customer. Messages and their states come from the outbox, and attempts from AttemptStore. */
export class DeliveryLog {
  constructor(
    private readonly events: EventLogService,
    private readonly attempts: AttemptStore,
  ) {}

  async page(
    endpointId: string,
    query: WebhookDeliveryQuery,
  ): Promise<{ deliveries: WebhookDelivery[]; next?: string }> {
    checkQuery(query);
    const { state, type, since, until, limit, after } = query;
    const filter = {
      destination: DESTINATION,
      correlationId: endpointId,
      state: state && EVENT_STATES.get(state),
      type: type && MESSAGE_PREFIX + type,
      emittedAfter: since,
      emittedBefore: until,
    };
    const options = { limit, after, includeInFlight: state === 'pending' };
    const { events, next } = await this.events.search(filter, options).catch((error: unknown) => {
      throw error instanceof ConfigurationError ? new InvalidWebhookRequestError(error.message, error) : error;
    });
    const stored = await this.attempts.read(events.map(({ id }) => id));
    const waits = await this.waitsOf(events);
    const deliveries = events.map((event) => {
      const attempts = attemptsOf(event, stored.get(event.id));
      const failures = attempts.flatMap(({ response: _, error, ...attempt }) => (error ? { ...attempt, error } : []));
      return { ...summaryOf(event, attempts), ...waits.get(event.id), failures };
    });
    return { deliveries, next };
  }

  async details(endpointId: string, messageId: string): Promise<WebhookDeliveryDetails> {
    const event = await this.find(endpointId, messageId);
    const attempts = attemptsOf(event, (await this.attempts.read([event.id])).get(event.id));
    const body = await this.attempts.readBody(event.id);
    if (body === undefined) throw new WebhookNotFoundError('delivery');
    const waits = await this.waitsOf([event]);
    return { ...summaryOf(event, attempts), ...waits.get(event.id), body, attempts };
  }

  /** @throws WebhookNotFoundError unless the message is for this endpoint. */
  async find(endpointId: string, messageId: string): Promise<FoundEvent> {
    const filter = { destination: DESTINATION, eventId: messageId };
    const [event] = isUuid(messageId) ? (await this.events.search(filter)).events : [];
    if (event?.correlationId !== endpointId) throw new WebhookNotFoundError('delivery');
    return event;
  }

  /** By message id, why a pending message is held back. The stored errors are for operators, so none of their text is used. */
  private async waitsOf(
    events: readonly FoundEvent[],
  ): Promise<Map<string, Pick<WebhookDelivery, 'reason' | 'error'>>> {
    const pending = events.flatMap(({ id, deliveries: [delivery] }) =>
      delivery?.state === 'pending' ? { id, delivery } : [],
    );
    const errors = await this.events.findPostponements(
      pending.flatMap(({ delivery }) => (delivery.isPostponed ? (delivery.id ?? []) : [])),
    );
    const waits = new Map<string, Pick<WebhookDelivery, 'reason' | 'error'>>();
    for (const { id, delivery } of pending) {
      const error = errors.get(delivery.id ?? '');
      if (delivery.heldBecause !== undefined) waits.set(id, { reason: 'sender', error: HELD_BY_SENDER });
      else if (error !== undefined) {
        const failure = readStoredError(error);
        waits.set(id, {
          reason: failure.reason,
          error: `waiting until an earlier message succeeds: ${describeFailure(failure)}`,
        });
      }
    }
    return waits;
  }
}

function checkQuery(query: WebhookDeliveryQuery): void {
  checkFields(query, ['state', 'type', 'since', 'until', 'limit', 'after']);
  const { state, type, since, until } = query;
  if (state !== undefined && !EVENT_STATES.has(state))
    reject(`"state" must be one of: ${[...EVENT_STATES.keys()].join(', ')}.`);
  if (type !== undefined && !isWebhookType(type)) reject('"type" must be the name of one event type.');
  checkDate('since', since);
  checkDate('until', until);
}

function summaryOf(event: FoundEvent, attempts: readonly WebhookAttempt[]): Omit<WebhookDelivery, 'failures'> {
  const [delivery] = event.deliveries;
  const state = [...EVENT_STATES].find(([, own]) => own === delivery?.state)?.[0] ?? 'pending';
  const last = delivery?.error === undefined ? undefined : lastFailure(delivery.error, attempts);
  // A message that is queued again keeps its error, but the endpoint's settings no longer hold it.
  const failure = last !== undefined && (state === 'failed' || hadRequest(last)) ? last : undefined;
  const success = attempts.findLast(({ reason }) => reason === undefined);
  return {
    id: event.id,
    type: event.type.slice(MESSAGE_PREFIX.length),
    createdAt: event.emittedAt,
    state,
    reason: failure?.reason,
    error: failure && describeFailure(failure),
    nextAttemptAt: delivery?.nextAttemptAt,
    deliveredAt: success?.at ?? (state === 'delivered' ? delivery?.finishedAt : undefined),
  };
}

/** A message that only waits for its turn also has a stored error. */
function lastFailure(error: string, attempts: readonly WebhookAttempt[]): Failure | undefined {
  const { reason, status } = attempts.at(-1) ?? {};
  if (reason !== undefined) return { reason, status };
  return error.endsWith('postponed') ? undefined : readStoredError(error);
}

function attemptsOf({ deliveries }: FoundEvent, stored: readonly StoredAttempt[] = []): WebhookAttempt[] {
  return [...stored, ...unloggedFailures(deliveries[0]?.history ?? [], stored)]
    .sort((one, other) => one.atMs - other.atMs)
    .slice(-KEPT_ATTEMPTS)
    .map(({ atMs, number: _, ...attempt }) => {
      const { reason, status } = attempt;
      return { at: new Date(atMs), ...attempt, ...(reason && { error: describeFailure({ reason, status }) }) };
    });
}

/** The failures that only the outbox knows: there was no request, or the table of attempts has no entry for it. */
function unloggedFailures(history: readonly AttemptRecord[], stored: readonly StoredAttempt[]): StoredAttempt[] {
  const unmatched = stored.map(({ number }) => number);
  const failures: StoredAttempt[] = [];
  // A redrive starts the numbers again, and both lists keep their newest entries.
  for (const { at, attempt, error } of history.toReversed()) {
    if (error === undefined) continue;
    const failure = readStoredError(error);
    const index = hadRequest(failure) ? unmatched.lastIndexOf(attempt) : -1;
    if (index >= 0) unmatched.splice(index, 1);
    else failures.unshift({ atMs: at.getTime(), ...failure });
  }
  return failures;
}

function hadRequest({ reason }: Failure): boolean {
  return reason !== 'disabled' && reason !== 'unsubscribed';
}
