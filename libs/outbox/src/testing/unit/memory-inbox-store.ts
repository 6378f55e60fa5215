import type { AppliedPosition, PositionKey } from '../../core/inbox/store/applied-position.js';
import type { InboxStore, ProcessedEntry, ProcessedEvent } from '../../core/inbox/store/inbox-store.js';
import type { MemoryTransactions } from './memory-transactions.js';

export class MemoryInboxStore implements InboxStore {
  private readonly records = new Map<string, ProcessedEvent & { readonly aggregateDigest?: string }>();
  private readonly positions = new Map<string, AppliedPosition>();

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

  async recordAll(manager: unknown, entries: readonly ProcessedEntry[]): Promise<string[]> {
    const recorded: string[] = [];
    for (const entry of entries) if ((await this.record(manager, entry)).isRecorded) recorded.push(entry.eventId);
    return recorded;
  }

  async find(_manager: unknown, consumer: string, eventId: string): Promise<ProcessedEvent | undefined> {
    return this.records.get(keyOf(consumer, eventId));
  }

  async keepResult(
    _manager: unknown,
    consumer: string,
    eventId: string,
    resultJson: string,
    aggregateDigest?: string,
  ): Promise<void> {
    const key = keyOf(consumer, eventId);
    this.transactions.onCommit(() => {
      const record = this.records.get(key);
      if (record !== undefined) this.records.set(key, { ...record, result: JSON.parse(resultJson), aggregateDigest });
    });
  }

  /** Removes the kept results of an aggregate, and returns their number. */
  eraseResults(aggregateDigest: string | undefined, { dryRun }: { readonly dryRun?: boolean }): number {
    const erased = [...this.records].filter(([, record]) => record.aggregateDigest === aggregateDigest);
    if (dryRun) return erased.length;
    this.transactions.onCommit(() => {
      for (const [key, { contentDigest }] of erased) this.records.set(key, { contentDigest, result: undefined });
    });
    return erased.length;
  }

  async lockPosition(_manager: unknown, { consumer, aggregate }: PositionKey): Promise<AppliedPosition> {
    return this.positions.get(keyOf(consumer, aggregate)) ?? { sequence: 0n };
  }

  async savePosition(_manager: unknown, { consumer, aggregate }: PositionKey, next: AppliedPosition): Promise<void> {
    const key = keyOf(consumer, aggregate);
    const read = this.positions.get(key);
    this.transactions.onCommit(() => {
      // Nothing is locked here, so a concurrent transaction may have saved a higher sequence.
      const current = this.positions.get(key);
      if (current === read || (current?.sequence ?? 0n) <= next.sequence) this.positions.set(key, next);
    });
  }

  isTransient(): boolean {
    return false;
  }
}

function keyOf(consumer: string, eventId: string): string {
  return JSON.stringify([consumer, eventId]);
}
