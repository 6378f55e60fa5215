/** What the server and the role say of themselves. */
export interface ReplicationMeans {
  readonly walLevel: string;
  readonly mayReplicate: boolean;
  readonly slots: number;
  readonly maxSlots: number;
}

/** Why the WAL cannot be read, each with what to do; empty when it can. */
export function replicationObstacles({ walLevel, mayReplicate, slots, maxSlots }: ReplicationMeans): string[] {
  return [
    ...(walLevel === 'logical'
      ? []
      : [
          `wal_level is "${walLevel}": set it to "logical" in postgresql.conf (or in the settings of the managed server), and restart the server`,
        ]),
    ...(mayReplicate
      ? []
      : [
          "the role lacks the replication privilege: run `alter role … replication` (on a managed server, grant the provider's role, such as rds_replication)",
        ]),
    ...(slots < maxSlots
      ? []
      : [`all ${maxSlots} replication slots are taken: raise max_replication_slots, or drop an unused slot`]),
  ];
}
