import { Get, Inject, Query, Req, Res, ServiceUnavailableException } from '@nestjs/common';
import { wallClockMs } from '../../core/support/timing.js';
import { readAuditPage, summarize } from '../../operations/audit/audit-page.js';
import { relayHealthOf } from '../../wal/relay-state.js';
import { DashboardFigures, readCounts, readInboxBlockage, withBlockedKeys } from '../dashboard-figures.js';
import { DashboardHistory } from '../dashboard-history.js';
import { type DashboardServices, SERVICES } from '../dashboard-services.js';
import { Fields, Operator, Replies } from './api-controller.js';

/** The routes that an open page polls. */
export class OverviewController {
  constructor(
    @Inject(SERVICES) private readonly services: DashboardServices,
    @Inject(DashboardFigures) private readonly figures: DashboardFigures,
    @Inject(DashboardHistory) private readonly history: DashboardHistory,
    @Inject(Operator) private readonly operator: Operator,
    @Inject(Replies) private readonly replies: Replies,
  ) {}

  @Get('overview')
  async overview(@Req() request: unknown, @Res() response: unknown): Promise<void> {
    const [{ destinations, database }, relay, replay] = await Promise.all([
      this.figures.readWithDatabase(),
      this.services.relay.status(),
      this.services.replays.progress(),
    ]).catch((error: unknown) => {
      throw new ServiceUnavailableException('The database is unavailable.', { cause: error });
    });
    this.replies.json(response, {
      at: new Date(wallClockMs()),
      operator: this.operator.nameOf(request),
      hasInbox: this.services.inbox !== undefined,
      replay,
      destinations: await withBlockedKeys(this.services, destinations),
      counts: await readCounts(this.services, destinations),
      inboxBlockage: await readInboxBlockage(this.services),
      database,
      relay: relay.slot === undefined ? undefined : relayHealthOf(relay),
    });
  }

  @Get('history')
  samples(@Query() query: unknown, @Res() response: unknown): void {
    const after = Fields.of(query, ['after']).wholeNumber('after', 0, Number.MAX_SAFE_INTEGER) ?? 0;
    this.replies.json(response, { sampleEveryMs: this.history.sampleEveryMs, samples: this.history.since(after) });
  }

  @Get('operations')
  async operations(@Query() query: unknown, @Res() response: unknown): Promise<void> {
    const fields = Fields.of(query, ['limit', 'after']);
    const { operations: log, inbox } = this.services;
    const { operations, next } = await readAuditPage(
      { outbox: (range) => log.list(range), inbox: inbox && ((range) => inbox.parked.operations(range)) },
      { limit: fields.wholeNumber('limit', 1, 1000) ?? 50, after: fields.text('after') },
    );
    this.replies.json(response, { operations: operations.map((one) => ({ ...one, summary: summarize(one) })), next });
  }
}
