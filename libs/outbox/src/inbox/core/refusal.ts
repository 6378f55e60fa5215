import { DeliveryError } from '../../errors/index.js';
import type { ReceivedEvent } from '../../event/index.js';
import type { GuardedHandler } from './guarded-handler.js';
import { positionOf } from './order/position.js';

/** A message that was not processed, and why. */
export interface Refusal {
  readonly error: unknown;
  readonly handler: GuardedHandler;
  /** Undefined when the message could not even be read. */
  readonly event: ReceivedEvent | undefined;
  /** The handler threw this very error. */
  readonly isFromHandler?: boolean;
}

/** A guard or interceptor of the application stopped the message. Only a new call of the handler runs it again. */
export class StoppedMessageError extends DeliveryError {}

/** Whether it is an ordered event that the inbox's interceptor can retry. */
export function keepsPlace({ event, error }: Refusal): boolean {
  return positionOf(event) !== undefined && !(error instanceof StoppedMessageError);
}
