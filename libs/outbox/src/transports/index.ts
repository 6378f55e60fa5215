export type { EncodedMessage, EventEncoder } from './custom-message.js';
export { outcomeOfThrown } from './outcome-of-thrown.js';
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
export type { Endpoint, OutgoingEvent, Transport, TransportCapabilities, TransportHost } from './transport.js';
export { untilAborted } from './until-aborted.js';
