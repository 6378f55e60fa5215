import type { EntityManager } from 'typeorm';
import { type InboxErasureResult, inboxErasure } from '../../inbox/index.js';
import {
  type CheckedErasure,
  checkErasure,
  type ErasedEvents,
  PostgresEventErasure,
} from '../../store/erasure/index.js';
import type { Answer } from '../answer.js';
import { approved, changeBy, type RecordedChangeOptions } from '../approve.js';
import { addCommand, type Call, type Shelf, withRecordedChange } from '../command.js';
import { counted } from '../print/counted.js';
import { sidesOf } from '../sides.js';

interface EraseOptions extends RecordedChangeOptions {
  readonly aggregateType: string;
  readonly aggregateId: string;
}

/** A side is undefined if the database or the configuration does not have it. */
interface Erased {
  readonly outbox: ErasedEvents | undefined;
  readonly inbox: InboxErasureResult | undefined;
}

export function addErase(shelf: Shelf): void {
  withRecordedChange(addCommand(shelf, shelf.program, 'erase', 'permanently delete the data of one aggregate', erase))
    .requiredOption('--aggregate-type <type>', 'type of the aggregate')
    .requiredOption('--aggregate-id <id>', 'id of the aggregate');
}

async function erase({ session, options, terminal }: Call<EraseOptions>): Promise<Answer> {
  const { aggregateType, aggregateId } = options;
  const request = checkErasure({ aggregateType, aggregateId, ...changeBy(options) });
  const { hasOutbox, hasInbox } = await sidesOf(session);
  if (hasOutbox) await session.outbox(); // checks the tables
  const events = hasOutbox ? new PostgresEventErasure(session.outboxNames) : undefined;
  const messages = hasInbox ? (await session.inbox()).erasure : undefined;

  const eraseIn = async (manager: EntityManager): Promise<Erased> => {
    const queue = events && {
      erase: async (checked: CheckedErasure) => (await events.erase(manager, checked, 'received')).events,
    };
    return {
      outbox: await events?.erase(manager, request, 'emitted'),
      inbox: messages && (await inboxErasure(messages, () => (queue ? [queue] : []))(manager, request)),
    };
  };

  const sides = [...(hasOutbox ? ['outbox'] : []), ...(hasInbox ? ['inbox'] : [])];
  const says = `Erase ${aggregateType} ${aggregateId} from the ${sides.join(' and the ')}: its undelivered events will never be delivered.`;
  return approved({ says, data: { aggregateType, aggregateId, sides } }, options, terminal, async () => {
    const erased = await (await session.dataSource()).transaction(eraseIn);
    return { data: erased, text: inWords(erased) };
  });
}

function inWords({ outbox, inbox }: Erased): string {
  const lines: string[] = [];
  if (outbox !== undefined) {
    lines.push(
      `Outbox: erased ${counted(outbox.events, 'event')} and ${counted(outbox.scheduled, 'scheduled event')}.`,
    );
    if (outbox.inFlight > 0) lines.push(`${counted(outbox.inFlight, 'event')} in flight may still arrive.`);
  }
  if (inbox !== undefined) {
    const { parked, results, stored, unattributed } = inbox;
    lines.push(
      `Inbox: erased ${counted(parked, 'parked message')}, ${counted(results, 'result')} and ${counted(stored, 'stored event')}.`,
    );
    if (unattributed > 0) {
      lines.push(
        `Left ${counted(unattributed, 'parked message')} of an unknown aggregate. See \`outbox inbox parked\`.`,
      );
    }
  }
  return lines.join('\n');
}
