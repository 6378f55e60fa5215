import type { CanActivate, ExecutionContext } from '@nestjs/common';
import { messageOf } from '../inbound-message.js';

/**
 * A global guard that notes that it has run. Whether a broker's handler gets the global enhancers depends on how its
 * microservice was created, and a message that waits behind a parked one must later run in the same way.
 */
export class GlobalEnhancerMark implements CanActivate {
  canActivate(context: ExecutionContext): boolean {
    const message = messageOf(context);
    if (message !== undefined) message.hasMetGlobalEnhancers = true;
    return true;
  }
}
