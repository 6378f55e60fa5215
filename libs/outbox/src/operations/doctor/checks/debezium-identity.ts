import { type Check, ok, problem, warning } from '../finding.js';
import { namesInWords } from '../in-words.js';

/** How a row that retention deletes is named in the WAL. */
export const debeziumIdentityCheck: Check = {
  name: 'debezium identity',
  isAtStart: false,
  async look({ debezium, outbox }) {
    if (debezium === undefined || outbox === undefined) return undefined;
    const { replication, publication: name } = debezium;
    const table = await replication.table(outbox.names.event);
    const publication = await replication.publication(name, outbox.names.event);
    if (table === undefined || publication === undefined) return undefined;
    if (table.withoutIdentity.length > 0 && publication.hasDeletes) {
      return problem(
        `${namesInWords(table.withoutIdentity)}: no replica identity is set and deletes are published, so retention fails`,
        'Publish inserts only, and `alter table … replica identity default`.',
      );
    }
    if (table.withFullIdentity.length > 0) {
      return warning(
        `${namesInWords(table.withFullIdentity)}: replica identity full, so retention writes every event to the WAL again`,
        '`alter table … replica identity default`: an event is never updated, and its id is enough for a delete.',
      );
    }
    return ok('the replica identity is the event id');
  },
};
