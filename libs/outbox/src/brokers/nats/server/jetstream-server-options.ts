import type { OptionNames } from '../../../core/support/options.js';
import { type MessageServerOptions, SERVER_OPTION_NAMES } from '../../shared/message-server/message-server-options.js';
import type { NatsTransportOptions } from '../nats-transport-options.js';

/** The stream and durable consumer of JetStreamServer. */
export interface JetStreamServerOptions extends MessageServerOptions {
  /** As for NatsTransport. */
  readonly nats: NatsTransportOptions['nats'];
  /** Name of the stream; it must exist. */
  readonly stream: string;
  /** Name of the durable consumer, whose messages are shared by all processes that use it. Created if it is missing. */
  readonly durable: string;
  /** The subjects to consume; default all. Used only when the durable consumer is created. */
  readonly filterSubject?: string;
  /** Messages processed at once; default 1. */
  readonly concurrency?: number;
  /** Milliseconds until a dead process's messages are redelivered; default 30,000. Used only when the durable consumer is created. */
  readonly ackWaitMs?: number;
  /** True: only one process receives, which keeps order across processes and restarts. False: all do, in any order. */
  readonly activeConsumer: boolean;
}

export const OPTION_NAMES: OptionNames<JetStreamServerOptions> = {
  ...SERVER_OPTION_NAMES,
  nats: 'opaque',
  stream: true,
  durable: true,
  filterSubject: true,
  concurrency: true,
  ackWaitMs: true,
  activeConsumer: 'boolean',
};
