import type { ResolvedDestination } from '../../config/resolve-destination.js';

/** Each destination can hold this much whatever the others hold, so that a slow one does not stop them. */
const GUARANTEED_BYTES = 1_048_576;

/** Counts the payload bytes of all destinations of one process against one limit. */
export class MemoryBudget {
  /** `reserved` is the maximum number of bytes that running claims can return. */
  private readonly total = { held: 0, reserved: 0 };
  private readonly byDestination = new Map<string, { held: number; reserved: number }>();

  /** How many bytes the next claim may take; zero or less if it must wait. */
  roomFor({ name, batchBytes, batchesInFlight }: ResolvedDestination): number {
    const limit = batchBytes * batchesInFlight;
    const { held = 0, reserved = 0 } = this.byDestination.get(name) ?? {};
    const shared = limit - this.total.held - (this.total.reserved - reserved);
    return Math.min(batchBytes, Math.max(shared, Math.min(limit, GUARANTEED_BYTES) - held));
  }

  /** @param bytes negative when they are freed. */
  add({ name }: ResolvedDestination, kind: 'held' | 'reserved', bytes: number): void {
    const own = this.byDestination.get(name) ?? { held: 0, reserved: 0 };
    this.byDestination.set(name, own);
    own[kind] += bytes;
    this.total[kind] += bytes;
  }
}
