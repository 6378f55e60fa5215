import type { InboxBacklogService } from '../operations/health/inbox-health.service.js';
import type { OutboxOperations } from '../operations/operations.js';
import type { ParkedMessageService } from '../operations/parked-messages/parked-message.service.js';

/** The dashboard accesses the tables only through these services. */
export interface DashboardServices extends OutboxOperations {
  /** Undefined in an application without an InboxModule. */
  readonly inbox:
    | {
        readonly backlog: InboxBacklogService;
        readonly parked: ParkedMessageService;
      }
    | undefined;
  /** The dedupe window of this outbox's consumers; undefined for that of the application's inbox. */
  readonly dedupeWindowMs: number | undefined;
}

/** Tokens inside of the module; each dynamic module has its own instances. */
export const SERVICES = Symbol('OutboxDashboardModule:services');
export const OPTIONS = Symbol('OutboxDashboardModule:options');
