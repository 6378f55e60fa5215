import type { ParkedMessage } from '../../brokers/shared/parking/failed-message-store.js';
import { MASK, maskFields } from '../../core/event/sensitive/mask.js';
import { marksOf } from '../../core/event/sensitive/sensitive.decorator.js';
import { receivedPaths } from '../../core/inbox/failure.js';
import type { GuardedHandler } from '../../core/inbox/guarded-handler.js';
import { peekMessage } from '../../formats/sources/read-message.js';

/**
 * The body of a parked message as operators see it. If its class has sensitive fields, that is the masked payload without
 * its envelope, which may repeat or encode it. If such a message cannot be read, all of it is masked.
 */
export function maskedBody(message: ParkedMessage, all: readonly GuardedHandler[]): string {
  const handlers = all.filter(({ consumer }) => consumer === message.consumer);
  // Where a source finds the payload in a body is not known here.
  const event = handlers.some(({ source }) => source?.() !== undefined) ? undefined : peekMessage(message);
  const paths = event === undefined ? [] : handlers.flatMap((handler) => receivedPaths(handler, event));
  if (paths.length > 0) return JSON.stringify(maskFields(event?.payload, paths));
  return handlers.some((handler) => takesMarkedClass(handler, message)) ? MASK : message.body.toString('utf8');
}

function takesMarkedClass({ knownClasses = [] }: GuardedHandler, { eventType }: ParkedMessage): boolean {
  const candidates = knownClasses.filter(({ type }) => eventType === undefined || type === eventType);
  return candidates.some(({ eventClass }) => marksOf(eventClass.prototype).length > 0);
}
