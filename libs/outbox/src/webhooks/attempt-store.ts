import { setTimeout as delay } from 'node:timers/promises';
import { Logger } from '@nestjs/common';
import type { EventLogService } from '../index.js';
import {
  appendAttemptsSql,
  findRequestSql,
  KEPT_ATTEMPTS,
  markRequestedSql,
  readAttemptsSql,
  readBodySql,
} from './attempts.sql.js';
import type { WebhookAttempt } from './webhook-attempt.js';
import type { WebhookTables } from './webhook-tables.js';

const GATHER_MS = 25;
const MAX_UNWRITTEN = 10_000;
const LONGEST_FLUSH_MS = 2000;

export interface StoredAttempt extends Omit<WebhookAttempt, 'at' | 'error'> {
  readonly atMs: number;
  /** The number under which the outbox's history has this failure too. */
  readonly number?: number;
}

/**
 * The attempts of each message. They are written in the background, many in one statement, so a write that fails or
 * hangs loses entries of the log, and never delays or repeats a request. No statement joins the ambient transaction.
 */
export class AttemptStore {
  private readonly logger = new Logger('Webhooks');
  private unwritten = new Map<string, StoredAttempt[]>();
  private lastWrite: Promise<void> = Promise.resolve();
  private isLosing = false;
  private readonly eventTable: string;

  constructor(
    private readonly events: EventLogService,
    private readonly tables: WebhookTables,
  ) {
    this.eventTable = events.table;
  }

  add(messageId: string, attempt: StoredAttempt): void {
    if (this.unwritten.size >= MAX_UNWRITTEN) {
      this.reportLoss('the previous write has not finished.');
      return;
    }
    if (this.unwritten.size === 0) this.lastWrite = this.lastWrite.then(() => this.writeSoon());
    this.unwritten.set(messageId, [...(this.unwritten.get(messageId) ?? []), attempt].slice(-KEPT_ATTEMPTS));
  }

  /** Waits, for a short time at most, until what this process has added is written. */
  async flush(): Promise<void> {
    const waiting = new AbortController();
    await Promise.race([this.lastWrite, delay(LONGEST_FLUSH_MS, undefined, { signal: waiting.signal })]);
    waiting.abort();
  }

  /** Returns the attempts by message id, oldest first. If they cannot be read, the log shows what the outbox knows. */
  async read(messageIds: readonly string[]): Promise<Map<string, StoredAttempt[]>> {
    if (messageIds.length === 0) return new Map();
    await this.flush();
    const sql = readAttemptsSql(this.tables.attempts);
    const rows = await this.query<Record<'id' | 'attempts', string>>(sql, [messageIds]).catch((error: unknown) => {
      this.logger.error(`could not read the attempts: ${error}`);
      return [];
    });
    return new Map(rows.map(({ id, attempts }) => [id, JSON.parse(attempts)]));
  }

  /** Undefined if the message has been removed. */
  async readBody(messageId: string): Promise<string | undefined> {
    const sql = readBodySql(this.eventTable);
    return (await this.query<{ body: string }>(sql, [messageId]))[0]?.body;
  }

  /** Records that the customer asked for this message, although the endpoint no longer receives its type. */
  async markRequested(messageId: string): Promise<void> {
    const sql = markRequestedSql(this.tables.attempts);
    await this.query(sql, [messageId, this.eventTable]);
  }

  async isRequested(messageId: string): Promise<boolean> {
    const sql = findRequestSql(this.tables.attempts);
    return (await this.query(sql, [messageId])).length > 0;
  }

  /** Never rejects. */
  private async writeSoon(): Promise<void> {
    await delay(GATHER_MS);
    const messages = [...this.unwritten].map(([id, attempts]) => ({ id, attempts }));
    this.unwritten = new Map();
    const hasResponse = messages.some(({ attempts }) => attempts.some(({ response }) => response !== undefined));
    try {
      const sql = appendAttemptsSql(this.tables.attempts, this.eventTable, { hasResponse });
      await this.events.awaitedStatements.query(sql, [JSON.stringify(messages), this.eventTable]);
      this.isLosing = false;
    } catch (error) {
      this.reportLoss(error);
    }
  }

  private reportLoss(cause: unknown): void {
    if (!this.isLosing) this.logger.error(`could not log attempts, but webhooks are still sent: ${cause}`);
    this.isLosing = true;
  }

  private async query<Row>(sql: string, values: unknown[]): Promise<readonly Row[]> {
    return (await this.events.statements.query(sql, values)).rows as readonly Row[]; // the caller names its columns
  }
}
