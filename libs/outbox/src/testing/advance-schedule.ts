import type { INestApplicationContext } from '@nestjs/common';
import { wholeNumber } from '../core/support/runtime/whole-number.js';
import { type OutboxChoice, outboxOf } from './test-outbox.js';

/**
 * Moves the due time of every scheduled event, and the end of every dedupe window, `byMs` closer; `drain()` then
 * delivers the events that are due. Fake timers cannot do this, because the database's clock decides.
 *
 * @returns how many scheduled events are due now.
 */
export async function advanceSchedule(
  app: INestApplicationContext,
  byMs: number,
  choice: OutboxChoice = {},
): Promise<number> {
  return outboxOf(app, choice).store.advanceSchedule(wholeNumber('byMs', byMs, 0, 0, 36_525 * 86_400_000));
}
