import type { SqlClient } from '../../database/sql.js';
import type { OutboxNames } from '../../database/table-names.js';
import { noteProgressSql } from '../store/destinations.sql.js';

const WRITE_PROGRESS_EVERY_MS = 1000;

/**
 * Adds the number of delivered events to the destination's row once a second, for monitoring. A crash loses only the
 * count of the last second.
 */
export class ProgressMeter {
  private delivered = 0;
  private timer: NodeJS.Timeout | undefined;

  constructor(
    private readonly client: SqlClient,
    private readonly names: OutboxNames,
    private readonly destination: string,
  ) {}

  add(delivered: number): void {
    if (delivered === 0) return;
    this.delivered += delivered;
    this.timer ??= setTimeout(() => void this.write(), WRITE_PROGRESS_EVERY_MS).unref();
  }

  async close(): Promise<void> {
    clearTimeout(this.timer);
    await this.write();
  }

  private async write(): Promise<void> {
    this.timer = undefined;
    const { delivered } = this;
    if (delivered === 0) return;
    this.delivered = 0;
    try {
      await this.client.query(noteProgressSql(this.names), [this.destination, delivered]);
    } catch {
      // The next claim logs the outage, and the next write includes this count.
      this.delivered += delivered;
    }
  }
}
