import { pluralize, type Terminal } from './terminal.js';

/** Explains why a replay or a backfill that ran to its end has queued fewer events than its preview counted. */
export function warnAboutShortfall(terminal: Terminal, missing: number): void {
  if (missing <= 0 || terminal.signal.aborted) return;
  terminal.log(
    `Warning: ${pluralize(missing, 'selected event')} could not be queued. This happens if retention or an erasure deletes an event meanwhile, or if another command queues it first.`,
  );
}
