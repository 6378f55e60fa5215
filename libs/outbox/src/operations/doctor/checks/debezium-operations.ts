import { type Check, ok, warning } from '../finding.js';

/** The Event Router drops them, after they have come all the way; retention deletes each event once. */
export const debeziumOperationsCheck: Check = {
  name: 'debezium operations',
  isAtStart: false,
  async look({ debezium, outbox }) {
    if (debezium === undefined || outbox === undefined) return undefined;
    const publication = await debezium.replication.publication(debezium.publication, outbox.names.event);
    if (publication === undefined) return undefined;
    const { hasUpdates, hasDeletes, hasTruncates } = publication;
    const others = [hasUpdates && 'updates', hasDeletes && 'deletes', hasTruncates && 'truncates'].filter(
      (operation) => operation !== false,
    );
    if (others.length === 0) return ok('only inserts are published');
    return warning(
      `${others.join(', ')} are published too, and dropped by the router: each event that retention deletes causes extra replication traffic`,
      `\`alter publication "${debezium.publication}" set (publish = 'insert')\`.`,
    );
  },
};
