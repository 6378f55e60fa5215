import { parseIds } from '../../operations/input/parse-ids.js';
import type { PendingFilter } from '../../operations/search/event-views.js';
import type { Answer } from '../answer.js';
import { approved, changeBy, type RecordedChangeOptions } from '../approve.js';
import { Failure, UsageError } from '../cli-error.js';
import type { Call } from '../command.js';
import { counted } from '../print/counted.js';
import { givenOf, requireKnownDestination } from '../selection.js';

type DiscardOptions = Omit<PendingFilter, 'eventIds'> & RecordedChangeOptions;

const IN_FLIGHT_ADVICE = 'Run the command again after the attempt, or pause the destination first.';

/** `outbox events discard`. It discards only the events that were counted for the prompt. */
export async function discardEvents({ session, options, args, terminal }: Call<DiscardOptions>): Promise<Answer> {
  const change = changeBy(options);
  const filter = filterOf(options, args);
  if (Object.keys(filter).length === 0) {
    throw new UsageError('no filter given. Pass event ids or at least one filter. Nothing was changed.');
  }
  const services = await session.outbox();
  await requireKnownDestination(filter.destination, session, services);
  const { ids: confirmedIds, inFlight, unlabeled } = await services.events.findPending(filter);
  const discardable = confirmedIds.length;
  if (discardable === 0 && inFlight > 0) {
    throw new Failure(`every matching event is in flight. ${IN_FLIGHT_ADVICE} Nothing was changed.`);
  }
  if (discardable === 0) {
    throw new Failure(
      'no pending event matches. For dead letters, use `outbox dead-letters discard`. Nothing was changed.',
    );
  }
  const skips = inFlight === 0 ? '' : ` This skips ${counted(inFlight, 'event')} in flight.`;
  const says = `Discard ${counted(discardable, 'pending event')}: they will never be delivered.${skips}${unlabeledText(unlabeled)}`;
  return approved({ says, data: { selected: discardable, inFlight, unlabeled } }, options, terminal, async () => {
    const result = await services.events.discardPending(filter, change, { confirmedIds });
    const skipped =
      result.inFlight === 0 ? '' : ` Skipped ${counted(result.inFlight, 'event')} in flight. ${IN_FLIGHT_ADVICE}`;
    return {
      data: result,
      text: `${counted(result.discarded, 'pending event')} discarded.${skipped}${unlabeledText(result.unlabeled)}`,
    };
  });
}

function unlabeledText(count: number | undefined): string {
  if (count === undefined) return '';
  return ` This leaves ${counted(count, 'event')} without an endpoint label, which may still be sent there. Select those by aggregate.`;
}

function filterOf(options: DiscardOptions, ids: readonly string[]): PendingFilter {
  return givenOf({
    eventIds: ids.length === 0 ? undefined : parseIds(ids, 'event'),
    destination: options.destination,
    endpoint: options.endpoint,
    state: options.state,
    cause: options.cause,
    type: options.type,
    aggregateType: options.aggregateType,
    aggregateId: options.aggregateId,
    correlationId: options.correlationId,
    causationId: options.causationId,
    emittedAfter: options.emittedAfter,
    emittedBefore: options.emittedBefore,
  });
}
