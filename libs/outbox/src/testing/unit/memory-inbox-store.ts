import type { InboxStore, ProcessedEntry, ProcessedEvent } from '../../store/inbox/index.js';
import type { MemoryTransactions } from './memory-transactions.js';

/** The processed events of a unit test. */
export class MemoryInboxStore implements InboxStore {
  private readonly records = new Map<string, ProcessedEvent>();
  private readonly sequences = new Map<string, bigint>();

  constructor(private readonly transactions: MemoryTransactions) {}

  async record(
    _manager: unknown,
    { consumer, eventId, contentDigest }: ProcessedEntry,
  ): ReturnType<InboxStore['record']> {
    const key = keyOf(consumer, eventId);
    const earlier = this.records.get(key);
    if (earlier !== undefined) return { isRecorded: false, earlier };
    this.transactions.onCommit(() => this.records.set(key, { contentDigest, result: undefined }));
    return { isRecorded: true };
  }

  async find(_manager: unknown, consumer: string, eventId: string): Promise<ProcessedEvent | undefined> {
    return this.records.get(keyOf(consumer, eventId));
  }

  async keepResult(_manager: unknown, consumer: string, eventId: string, resultJson: string): Promise<void> {
    const key = keyOf(consumer, eventId);
    this.transactions.onCommit(() => {
      const record = this.records.get(key);
      if (record !== undefined) this.records.set(key, { ...record, result: JSON.parse(resultJson) });
    });
  }

  async advance(_manager: unknown, consumer: string, aggregateDigest: Buffer, sequence: bigint): Promise<boolean> {
    const key = keyOf(consumer, aggregateDigest.toString('hex'));
    const isNewest = (): boolean => (this.sequences.get(key) ?? sequence) <= sequence;
    this.transactions.onCommit(() => isNewest() && this.sequences.set(key, sequence));
    return isNewest();
  }

  isTransient(): boolean {
    return false;
  }
}

function keyOf(consumer: string, eventId: string): string {
  return JSON.stringify([consumer, eventId]);
}
