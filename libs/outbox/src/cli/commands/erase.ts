import { type CheckedErasure, checkErasure } from '../../core/manual-changes/erasure-request.js';
import type { ErasedEvents, InboxErasureResult } from '../../core/manual-changes/event-erasure.js';
import { inboxErasure } from '../../operations/erasure/inbox-erasure.js';
import { PostgresEventErasure } from '../../operations/erasure/postgres-event-erasure.js';
import type { Answer } from '../answer.js';
import { approved, changeBy, type RecordedChangeOptions } from '../approve.js';
import { addCommand, type Call, type Shelf, withRecordedChange } from '../command.js';
import { counted } from '../print/counted.js';
import { sidesOf } from '../sides.js';

interface EraseOptions extends RecordedChangeOptions {
  readonly aggregateType: string;
  readonly aggregateId: string;
  readonly includeCaused?: boolean;
}

/** A side is undefined if the database or the configuration does not have it. */
interface Erased {
  readonly outbox: ErasedEvents | undefined;
  readonly inbox: InboxErasureResult | undefined;
}

export function addErase(shelf: Shelf): void {
  withRecordedChange(addCommand(shelf, shelf.program, 'erase', 'permanently delete the data of one aggregate', erase))
    .requiredOption('--aggregate-type <type>', 'type of the aggregate')
    .requiredOption('--aggregate-id <id>', 'id of the aggregate')
    .option('--include-caused', 'also erase the events of other aggregates that its events caused');
}

async function erase({ session, options, terminal }: Call<EraseOptions>): Promise<Answer> {
  const { aggregateType, aggregateId, includeCaused } = options;
  const request = checkErasure({ aggregateType, aggregateId, includeCaused, ...changeBy(options) });
  const { hasOutbox, hasInbox } = await sidesOf(session);
  if (hasOutbox) await session.outbox(); // checks the tables
  const events = hasOutbox ? new PostgresEventErasure(session.outboxNames) : undefined;
  const messages = hasInbox ? (await session.inbox()).erasure : undefined;

  const dataSource = await session.dataSource();
  const run = (checked: CheckedErasure): Promise<Erased> =>
    dataSource.transaction(async (manager) => {
      const queues = events ? [{ erase: () => events.erase(manager, checked, 'received') }] : [];
      return {
        outbox: await events?.erase(manager, checked, 'emitted'),
        inbox: messages && (await inboxErasure(messages, () => queues)(manager, checked)),
      };
    });

  const sides = [...(hasOutbox ? ['outbox'] : []), ...(hasInbox ? ['inbox'] : [])];
  const says = `Erase ${aggregateType} ${aggregateId} from the ${sides.join(' and the ')}: its undelivered events will never be delivered.`;
  const preview = options.yes && !options.dryRun ? undefined : await run({ ...request, dryRun: true });
  const details = preview && inWords(preview, 'would erase');
  return approved(
    { says, details, data: { aggregateType, aggregateId, sides, ...preview } },
    options,
    terminal,
    async () => {
      const erased = await run(request);
      return { data: erased, text: inWords(erased, 'erased') };
    },
  );
}

function inWords({ outbox, inbox }: Erased, verb: string): string {
  const lines: string[] = [];
  if (outbox !== undefined) {
    const { events, scheduled, caused, causedLeft, inFlight } = outbox;
    lines.push(`Outbox: ${verb} ${counted(events, 'event')} and ${counted(scheduled, 'scheduled event')}.`);
    if (caused) lines.push(`This includes ${counted(caused, 'caused event')} of other aggregates.`);
    if (causedLeft)
      lines.push(`Without --include-caused, this leaves ${counted(causedLeft, 'caused event')} of other aggregates.`);
    if (inFlight > 0) lines.push(`${counted(inFlight, 'event')} in flight may still arrive.`);
  }
  if (inbox !== undefined) {
    const { parked, results, stored, unattributed } = inbox;
    lines.push(
      `Inbox: ${verb} ${counted(parked, 'parked message')}, ${counted(results, 'result')} and ${counted(stored, 'stored event')}.`,
    );
    if (unattributed > 0) {
      lines.push(
        `This leaves ${counted(unattributed, 'record')} of an unknown aggregate: parked messages, results, errors or stored events.`,
      );
    }
  }
  return lines.join('\n');
}
