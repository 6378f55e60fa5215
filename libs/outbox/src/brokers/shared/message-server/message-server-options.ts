import { type OptionNames, requireWhole } from '../../../core/support/options.js';

/** The deadlines of a Redis Streams, JetStream or SQS server. */
export interface MessageServerOptions {
  /** Milliseconds that the broker may take to respond, in addition to the duration of a poll; default 10,000. */
  readonly requestTimeoutMs?: number;
  /** Health is `down` when handlers are running and none has started or finished for this many ms; default 300,000. */
  readonly stalledAfterMs?: number;
}

export const SERVER_OPTION_NAMES: OptionNames<MessageServerOptions> = { requestTimeoutMs: true, stalledAfterMs: true };

export interface MessageServerLimits extends Required<MessageServerOptions> {
  readonly concurrency: number;
}

const ONE_DAY = { max: 86_400_000 };

export function resolveLimits(server: string, options: MessageServerOptions, concurrency: number): MessageServerLimits {
  return {
    concurrency: requireWhole(server, 'concurrency', concurrency, { max: 1000 }),
    requestTimeoutMs: requireWhole(server, 'requestTimeoutMs', options.requestTimeoutMs ?? 10_000, ONE_DAY),
    stalledAfterMs: requireWhole(server, 'stalledAfterMs', options.stalledAfterMs ?? 300_000, ONE_DAY),
  };
}
