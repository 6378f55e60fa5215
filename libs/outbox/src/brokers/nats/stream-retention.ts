import { jetstreamManager, type StreamConfig } from '@nats-io/jetstream';
import { errors, type NatsConnection } from '@nats-io/transport-node';
import { ConnectionError } from '../../core/support/errors.js';
import { subjectsOverlap } from './server/subjects.js';

const REQUEST_TIMEOUT_MS = 2000;
const LOOKUP_TIMED_OUT = `NATS did not return the stream's configuration within ${REQUEST_TIMEOUT_MS} ms. If this sender can never reach the JetStream API, set "allowInterestRetention: true", which skips that check.`;

/** The stream's retention is unknown, so nothing has been published. */
export class LookupTimeoutError extends ConnectionError {}

/**
 * Finds the streams with interest retention, which acknowledge and drop a message that no consumer selects. They must be
 * found before a publish, because such a stream also remembers the message's id, and drops a retry as a duplicate.
 */
export class StreamRetention {
  /** The accepted streams, which are read once per connection. A refused one is read again, as it may have been replaced. */
  private readonly retaining = new Map<string, StreamConfig>();
  private isReadable = true;

  constructor(private readonly connection: NatsConnection) {}

  /**
   * Maps each subject whose stream has interest retention to the name of that stream.
   *
   * @throws the client's error if the user may not receive any response; LookupTimeoutError if none arrives in time.
   */
  async findDropping(subjects: readonly string[]): Promise<ReadonlyMap<string, string>> {
    const dropping = new Map<string, string>();
    const streams = new Set(this.retaining.values());
    for (const subject of new Set(subjects)) {
      const known = [...streams].find((config) => config.subjects?.some((one) => subjectsOverlap(one, subject)));
      const stream = known ?? (this.isReadable ? await this.read(subject) : undefined);
      if (stream === undefined) continue;
      streams.add(stream);
      if (stream.retention === 'interest') dropping.set(subject, stream.name);
      else this.retaining.set(stream.name, stream);
    }
    return dropping;
  }

  private async read(subject: string): Promise<StreamConfig | undefined> {
    try {
      const { streams } = await jetstreamManager(this.connection, { checkAPI: false, timeout: REQUEST_TIMEOUT_MS });
      return (await streams.info(await streams.find(subject))).config;
    } catch (error) {
      if (deniedOperation(error) === 'subscription') throw error;
      if (error instanceof errors.TimeoutError) throw new LookupTimeoutError(LOOKUP_TIMED_OUT, error);
      // An account may publish without access to the API. If the stream is missing, the publish reports that.
      if (deniedOperation(error) !== undefined) this.isReadable = false;
      return undefined;
    }
  }
}

/** The operation that the user has no permission for, if that is the cause of the error. */
export function deniedOperation(error: unknown): 'publish' | 'subscription' | undefined {
  if (error instanceof errors.PermissionViolationError) return error.operation;
  return error instanceof Error ? deniedOperation(error.cause) : undefined;
}
