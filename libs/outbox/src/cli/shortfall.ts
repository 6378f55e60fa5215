import { printable } from '../core/support/log-text.js';
import { describeOvertaken, type OvertakenEvent } from '../operations/overtaken-events.js';
import { pluralize, type Terminal } from './terminal.js';

/** Explains why a replay or a backfill that ran to its end has queued fewer events than its preview counted. */
export function warnAboutShortfall(terminal: Terminal, missing: number): void {
  if (missing <= 0 || terminal.signal.aborted) return;
  terminal.log(
    `Warning: ${pluralize(missing, 'selected event')} could not be queued. This happens if retention or an erasure deletes an event meanwhile, or if another command queues it first.`,
  );
}

/** A line to append to the result of a redrive or a replay, or nothing. */
export function leftOutText(overtaken: readonly OvertakenEvent[]): string {
  const text = describeOvertaken(overtaken);
  return text === undefined
    ? ''
    : `\n${printable(text)} Compare such an event with its aggregate's current data first. If it is still needed, pass --allow-out-of-order. Otherwise, leave it discarded, or discard its dead letter.`;
}

export function leftOutData(overtaken: readonly OvertakenEvent[]): object {
  return overtaken.length === 0 ? {} : { overtaken };
}
