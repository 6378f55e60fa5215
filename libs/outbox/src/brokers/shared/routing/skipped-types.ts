import { Logger } from '@nestjs/common';
import { logLine } from '../../../core/support/log-text.js';

/** Senders choose the types, so their number and length need limits. */
const MAX_TYPES = 100;
const MAX_TYPE_CHARACTERS = 255;

/** Logs the first skip of each event type. Skipping is allowed: many consumers take only a few types of a stream. */
export class SkippedTypes {
  private readonly logger = new Logger('Inbox');
  private readonly logged = new Set<string>();

  note(fullType: string, source: string): void {
    const type = fullType.slice(0, MAX_TYPE_CHARACTERS);
    if (this.logged.has(type) || this.logged.size >= MAX_TYPES) return;
    this.logged.add(type);
    this.logger.log(logLine('skipping an event type that no handler takes', { type, source }));
    if (this.logged.size === MAX_TYPES) {
      this.logger.log(`${MAX_TYPES} event types have been skipped; further types are counted, but not logged`);
    }
  }
}
