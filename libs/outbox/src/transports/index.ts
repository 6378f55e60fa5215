export type { EncodedMessage, EventEncoder } from './custom-message.js';
export { type Blame, FailureStreak } from './failure-streak.js';
export {
  type Dead,
  type Defer,
  type Delivered,
  delivered,
  type Held,
  held,
  type PublishOutcome,
  type Retry,
  type Unreachable,
  withCause,
} from './publish-outcome.js';
export type { OutgoingEvent, Transport, TransportCapabilities, TransportHost } from './transport.js';
