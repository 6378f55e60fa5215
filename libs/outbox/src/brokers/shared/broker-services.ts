import type { InboxServices } from '../../core/inbox/guarded-handler.js';
import { ConfigurationError } from '../../core/support/errors.js';
import type { CrashGuard } from './crash-guard.js';
import type { FailedMessageStore } from './parking/failed-message-store.js';
import type { FailedMessages } from './parking/failed-messages.js';

/** What InboxModule adds to the services of an inbox for messages from a broker. */
export interface BrokerServices extends InboxServices {
  readonly failures: FailedMessages;
  readonly crashGuard: CrashGuard;
  readonly crashMarks: FailedMessageStore;
}

/** @throws ConfigurationError for the inbox of the testing module, which has none. */
export function brokerServicesOf(inbox: InboxServices | BrokerServices): BrokerServices {
  if ('failures' in inbox) return inbox;
  throw new ConfigurationError(
    'OutboxTestingModule does not consume from brokers. Call the handler directly, or import InboxModule.',
  );
}
