import { printable } from '../../core/support/log-text.js';
import type { BackfillFilter, BackfillPreview, DiscardedEvents } from '../../operations/backfill/backfill.service.js';
import { commandLine } from '../command-line.js';
import type { ConnectionOptions } from '../session.js';

/** If no type selects anything, the command fails and says so. */
export function emptyTypeWarnings({ count, types = [] }: BackfillPreview): string[] {
  return (count === 0 ? [] : types.filter((one) => one.count === 0)).map(
    ({ type }) =>
      `Warning: the type ${JSON.stringify(type)} selects nothing. If it is misspelled, correct it first: a later backfill leaves out ordered events that are older than those of this one.`,
  );
}

export function unacceptedTypeWarning(destination: string, type: string): string {
  return `Warning: according to the configuration, ${printable(destination)} does not accept ${JSON.stringify(type)}. Such events stay in its queue, and ordered ones hold back the later events of their aggregates.`;
}

/** Suggests a replay that sends nothing but discarded events: by id, or by period if they are many and alone in it. */
export function discardedAdvice(
  { destination }: BackfillFilter,
  { count, firstIds, hasOrdered, wereSentAgain, fillsPeriod, type, emittedAfter, emittedBefore }: DiscardedEvents,
  connection: ConnectionOptions,
): string {
  const hasMore = firstIds.length < count;
  const period = { 'emitted-after': emittedAfter.toISOString(), 'emitted-before': emittedBefore.toISOString() };
  const command =
    hasMore && fillsPeriod
      ? commandLine(['replay', '--dry-run', '--include-discarded'], { destination, type, ...period }, connection)
      : commandLine(['replay', '--dry-run', ...firstIds], { destination }, connection);
  const sentences = [
    `${count === 1 ? '1 selected event was' : `${count} selected events were`} discarded for ${printable(destination)}, and a backfill does not send those again.`,
    ...(hasOrdered ? ['A replay does, but not after newer events of their aggregates, so run it first.'] : []),
    ...(wereSentAgain ? ['Some had been replayed or redriven: check that they were not delivered before.'] : []),
    hasMore && !fillsPeriod
      ? `Replay the first ${firstIds.length}, and repeat this command for the next. To preview that, run:`
      : 'To preview their replay, run:',
  ];
  return `${sentences.join(' ')}\n  ${command}`;
}
