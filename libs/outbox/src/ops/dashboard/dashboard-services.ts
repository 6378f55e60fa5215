import type { ParkedMessageService } from '../../inbox/adapters/redrive/parked-message.service.js';
import type { InboxBacklogService } from '../../inbox/core/inbox-backlog.service.js';
import type { OutboxOperations } from '../operations.js';

/** What the dashboard shows and does is done by these; it has no way of its own to the tables. */
export interface DashboardServices extends OutboxOperations {
  /** Undefined in an application without an InboxModule. */
  readonly inbox:
    | {
        readonly backlog: InboxBacklogService;
        readonly parked: ParkedMessageService;
        readonly dedupeWindowMs: number | undefined;
      }
    | undefined;
  /** Of the consumers of this outbox; undefined if unknown. */
  readonly dedupeWindowMs: number | undefined;
}

/** Tokens inside of the module; each dynamic module has its own instances. */
export const SERVICES = Symbol('OutboxDashboardModule:services');
export const OPTIONS = Symbol('OutboxDashboardModule:options');
