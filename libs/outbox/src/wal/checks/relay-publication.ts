import { type Check, ok, problem } from '../../operations/doctor/finding.js';
import type { Replication } from '../../operations/doctor/inspection/database-inspection.js';

/** PostgreSQL passes over what a publication does not name, and says nothing of it. */
export const relayPublicationCheck: Check = {
  name: 'relay publication',
  isAtStart: false,
  async look({ database, outbox }) {
    if (outbox === undefined) return undefined;
    const { slot, lost } = await outbox.relay.read();
    if (slot === undefined) return undefined;
    const wrong = wrongWith(await database.replication(outbox.names)) ?? lost;
    if (wrong === undefined) return ok(`the publication ${slot} includes every event`);
    return problem(
      `the publication ${slot} is misconfigured: ${wrong}`,
      'The reader recreates it and queues skipped events, if its role owns the event log and has CREATE on the database.',
    );
  },
};

function wrongWith({ publication, isLogPartitioned }: Replication): string | undefined {
  if (publication === undefined) return 'it does not exist';
  if (!publication.hasLog) return 'it does not include the event log';
  if (publication.hasFilter) return 'it has a row filter';
  if (publication.hasColumns) return 'it has a column list';
  if (!publication.inserts) return 'it does not publish inserts';
  if (isLogPartitioned && !publication.byRoot)
    return 'it publishes under partition names, because it lacks publish_via_partition_root';
  return undefined;
}
