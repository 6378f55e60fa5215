import { type Check, ok, problem, warning } from '../finding.js';
import { namesInWords } from '../in-words.js';

/** What the Event Router cannot do without, while no option names another column. */
const ROUTED_COLUMNS: readonly string[] = ['id', 'aggregatetype', 'aggregateid', 'payload'];

/** What it lacks is not in the stream of the slot, and nobody hears of it. */
export const debeziumPublicationCheck: Check = {
  name: 'debezium publication',
  isAtStart: false,
  async look({ debezium, outbox }) {
    if (debezium === undefined || outbox === undefined) return undefined;
    const { replication, publication: name } = debezium;
    const log = outbox.names.event;
    const table = await replication.table(log);
    const publication = await replication.publication(name, log);
    const isPartitioned = table?.isPartitioned === true;
    if (publication === undefined) {
      const root = isPartitioned ? ', publish_via_partition_root = true' : '';
      return problem(
        `there is no publication "${name}" in this database`,
        `As ${table?.owner}, the owner of the event log, run \`create publication "${name}" for table ${log} with (publish = 'insert'${root})\`.`,
      );
    }
    if (!publication.hasTable && !publication.hasPartitions) {
      return problem(
        `the publication "${name}" does not include the event log`,
        `\`alter publication "${name}" add table ${log}\`.`,
      );
    }
    if (isPartitioned && !publication.isViaRoot) {
      return problem(
        `the publication "${name}" publishes each partition of the event log under the partition's name`,
        `\`alter publication "${name}" set (publish_via_partition_root = true)\`, and "publish.via.partition.root" in the connector.`,
      );
    }
    if (!publication.hasTable) {
      return problem(
        `the publication "${name}" includes partitions, but not the event log: future partitions will not be published`,
        `\`alter publication "${name}" add table ${log}\`.`,
      );
    }
    if (!publication.hasInserts) {
      return problem(
        `the publication "${name}" does not publish inserts, so it contains no events`,
        `\`alter publication "${name}" set (publish = 'insert')\`.`,
      );
    }
    const missing = ROUTED_COLUMNS.filter((column) => publication.leftOut.includes(column));
    if (missing.length > 0) {
      return problem(
        `the publication "${name}" leaves out columns that the router reads: ${namesInWords(missing)}`,
        `Run \`alter publication "${name}" set table ${log}\`, and list its other tables too.`,
      );
    }
    if (publication.rowFilter !== undefined) {
      return warning(
        `the publication "${name}" has only the events for which ${publication.rowFilter}`,
        'Make sure that the other events are delivered another way.',
      );
    }
    return ok(`"${name}" publishes inserts into the event log`);
  },
};
