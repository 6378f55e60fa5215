import { randomUUID } from 'node:crypto';
import { JetStreamApiCodes, JetStreamApiError, type JetStreamManager } from '@nats-io/jetstream';
import { monotonicMs } from '../../../core/support/timing.js';
import type { ConsumerLease } from '../../shared/message-server/active-consumer.js';
import type { JetStreamServerOptions } from './jetstream-server-options.js';

/** Some accounts require a limit for every stream. */
const MAX_BYTES = 1_048_576;

/** Runs requests on the server's current connection. */
type Request = <T>(send: (manager: JetStreamManager) => Promise<T>) => Promise<T>;

/**
 * The last message of a subject names the holder, and is replaced by compare-and-set. The lease has expired when a
 * standby process has seen the same message for `durationMs`, so no clocks are compared.
 */
export class JetStreamLease implements ConsumerLease {
  private readonly id = randomUUID();
  private readonly name: string;
  private readonly prefix: string;
  private seen = { sequence: 0, atMs: 0 };

  constructor(
    private readonly options: JetStreamServerOptions,
    private readonly request: Request,
    private readonly durationMs: () => number,
  ) {
    this.name = `${options.stream}_active`;
    this.prefix = `$OUTBOX.active.${options.stream}`;
  }

  async prepare({ streams }: JetStreamManager): Promise<void> {
    try {
      await streams.info(this.name);
    } catch (error) {
      if (!hasCode(error, JetStreamApiCodes.StreamNotFound)) throw error;
      const { storage, num_replicas } = (await streams.info(this.options.stream)).config;
      const limits = { max_msgs_per_subject: 1, max_bytes: MAX_BYTES };
      await streams.add({ name: this.name, subjects: [`${this.prefix}.*`], storage, num_replicas, ...limits });
    }
  }

  hold(): Promise<boolean> {
    return this.request((manager) => this.assign(manager, this.id));
  }

  async release(): Promise<void> {
    await this.request((manager) => this.assign(manager, ''));
  }

  private async assign(manager: JetStreamManager, holder: string): Promise<boolean> {
    const subject = `${this.prefix}.${this.options.durable}`;
    const last = await manager.streams.getMessage(this.name, { last_by_subj: subject });
    const sequence = last?.seq ?? 0;
    if (sequence !== this.seen.sequence) this.seen = { sequence, atMs: monotonicMs() };
    const isTaken = !['', this.id].includes(last?.string() ?? '');
    if (isTaken && monotonicMs() - this.seen.atMs < this.durationMs()) return false;
    try {
      await manager.jetstream().publish(subject, holder, { expect: { lastSubjectSequence: sequence } });
      return true;
    } catch (error) {
      if (hasCode(error, JetStreamApiCodes.StreamWrongLastSequence)) return false;
      throw error;
    }
  }
}

function hasCode(error: unknown, code: number): boolean {
  return error instanceof JetStreamApiError && error.code === code;
}
