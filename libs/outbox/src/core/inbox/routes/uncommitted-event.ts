import type { ReceivedEvent } from '../../event/envelope.js';
import { bigintAsText } from '../../event/json.js';
import { NonRetryableError } from '../../support/errors.js';
import { applyLocalSettings, type SettingValues } from '../../transaction/outer-transaction.js';
import { type ApplyEvent, failUnlessDuplicate } from '../apply-event.js';
import type { RegisteredHandler } from '../discovery/inbox-handlers.js';
import { hasOtherInterceptors } from '../nest/inbox.interceptor.js';
import { parameterEntriesOf, readerOf } from '../nest/parameter.decorators.js';
import { fromStoredPayload } from './background-event.js';

// An event that a route has acknowledged, and whose transaction middleware then did not commit, is parked. It is stored
// as it was read, because the request's signature expires and its headers can hold credentials.

const SOURCE_PREFIX = 'HTTP route ';

export interface UncommittedEvent {
  readonly event: ReceivedEvent;
  /** The local settings with which the handler ran. Undefined if they are unknown. */
  readonly settings: SettingValues | undefined;
}

/** The form in which it is parked. */
export interface UncommittedMessage {
  readonly source: string;
  readonly body: Buffer;
}

/** @param where the route's `Class.method`. */
export function sourceOfRoute(where: string): string {
  return SOURCE_PREFIX + where;
}

export function toUncommittedMessage(where: string, { event, settings }: UncommittedEvent): UncommittedMessage {
  const json = JSON.stringify({ event, settings }, bigintAsText);
  return { source: sourceOfRoute(where), body: Buffer.from(json) };
}

/** Undefined for a message of a broker. */
export function readUncommitted({ source, body }: UncommittedMessage): UncommittedEvent | undefined {
  if (!source.startsWith(SOURCE_PREFIX)) return undefined;
  const { event, settings } = JSON.parse(body.toString());
  return { event: fromStoredPayload(event), settings };
}

/** Redrives the event with its settings. It fails if the handler would lack something that the request gave it. */
export function applyWithoutRequest(
  route: RegisteredHandler,
  { settings }: UncommittedEvent,
  apply: ApplyEvent,
): ApplyEvent {
  const obstacle = findObstacle(route, settings);
  if (obstacle !== undefined) return failUnlessDuplicate(new NonRetryableError(obstacle));
  return (handler, event, call) =>
    apply(handler, event, async (input) => {
      if (input.manager && settings) await applyLocalSettings(input.manager, settings);
      return call(input);
    });
}

function findObstacle({ method, handler }: RegisteredHandler, settings: SettingValues | undefined): string | undefined {
  const parameters = Object.values(parameterEntriesOf(method.controller, method.name));
  if (parameters.some(({ factory }) => readerOf(factory) === undefined) || hasOtherInterceptors(method.method)) {
    return `${handler.where} needs the request for a parameter or an interceptor. Have the event sent again, or use only the inbox's decorators on the method.`;
  }
  if (settings === undefined && handler.inbox.options.aroundHandler === undefined) {
    return `${handler.where} ran in a transaction whose settings are unknown. Have the event sent again, or do the middleware's setup in "aroundHandler".`;
  }
  return undefined;
}
