import {
  relayConnectionCheck,
  relayPublicationCheck,
  relayReaderCheck,
  relayServerCheck,
  relaySlotCheck,
} from '../../../wal/checks/relay-checks.js';
import type { Check } from '../finding.js';
import { apiRolesCheck } from './api-roles.js';
import { clockCheck } from './clock.js';
import { debeziumFailoverCheck } from './debezium-failover.js';
import { debeziumGrowthCheck } from './debezium-growth.js';
import { debeziumIdentityCheck } from './debezium-identity.js';
import { debeziumOperationsCheck } from './debezium-operations.js';
import { debeziumPublicationCheck } from './debezium-publication.js';
import { debeziumRoleCheck } from './debezium-role.js';
import { debeziumServerCheck } from './debezium-server.js';
import { debeziumSlotCheck } from './debezium-slot.js';
import { dedupeWindowCheck } from './dedupe-window.js';
import { defaultSchemaCheck } from './default-schema.js';
import { durabilityCheck } from './durability.js';
import { inboxSchemaCheck } from './inbox-schema.js';
import { indexesCheck } from './indexes.js';
import { leaseCheck } from './lease.js';
import { orphansCheck } from './orphans.js';
import { outboxSchemaCheck } from './outbox-schema.js';
import { partitionsCheck } from './partitions.js';
import { poolShareCheck } from './pool-share.js';
import { poolerCheck } from './pooler.js';
import { retentionCheck } from './retention.js';
import { servedRoutesCheck } from './served-routes.js';
import { queueOrderCheck, tableStateCheck } from './table-state.js';
import { vacuumCheck } from './vacuum.js';

export const SCHEMA_CHECKS: readonly Check[] = [outboxSchemaCheck, inboxSchemaCheck];

/** Of tables that are there, in the order in which they are worth reading. */
export const TABLE_CHECKS: readonly Check[] = [
  defaultSchemaCheck,
  apiRolesCheck,
  indexesCheck,
  tableStateCheck,
  queueOrderCheck,
  leaseCheck,
  dedupeWindowCheck,
  retentionCheck,
  partitionsCheck,
  servedRoutesCheck,
  orphansCheck,
  poolShareCheck,
  poolerCheck,
  relayServerCheck,
  relayConnectionCheck,
  relayReaderCheck,
  relayPublicationCheck,
  relaySlotCheck,
  clockCheck,
  vacuumCheck,
  durabilityCheck,
  debeziumServerCheck,
  debeziumPublicationCheck,
  debeziumOperationsCheck,
  debeziumIdentityCheck,
  debeziumSlotCheck,
  debeziumGrowthCheck,
  debeziumFailoverCheck,
  debeziumRoleCheck,
];

export const START_UP_CHECKS: readonly Check[] = TABLE_CHECKS.filter(({ isAtStart }) => isAtStart);
