import { Get, Inject, Query, Req, Res, ServiceUnavailableException } from '@nestjs/common';
import { wallClockMs } from '../../core/support/timing.js';
import { mergeOperations } from '../../operations/audit/operation-log.service.js';
import { relayHealthOf } from '../../wal/relay-state.js';
import { DashboardFigures, readCounts, withBlockedKeys } from '../dashboard-figures.js';
import { DashboardHistory } from '../dashboard-history.js';
import { type DashboardServices, SERVICES } from '../dashboard-services.js';
import { ReplayRun } from '../replay-run.js';
import { Fields, Operator, Replies } from './api-controller.js';

/** The routes that an open page polls. */
export class OverviewController {
  constructor(
    @Inject(SERVICES) private readonly services: DashboardServices,
    @Inject(DashboardFigures) private readonly figures: DashboardFigures,
    @Inject(DashboardHistory) private readonly history: DashboardHistory,
    @Inject(ReplayRun) private readonly replay: ReplayRun,
    @Inject(Operator) private readonly operator: Operator,
    @Inject(Replies) private readonly replies: Replies,
  ) {}

  @Get('overview')
  async overview(@Req() request: unknown, @Res() response: unknown): Promise<void> {
    const [{ destinations, database }, relay] = await Promise.all([
      this.figures.readWithDatabase(),
      this.services.relay.status(),
    ]).catch((error: unknown) => {
      throw new ServiceUnavailableException('The database is unavailable.', { cause: error });
    });
    this.replies.json(response, {
      at: new Date(wallClockMs()),
      operator: this.operator.nameOf(request),
      hasInbox: this.services.inbox !== undefined,
      replay: this.replay.current(),
      destinations: await withBlockedKeys(this.services, destinations),
      counts: await readCounts(this.services, destinations),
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
    const limit = Fields.of(query, ['limit']).wholeNumber('limit', 1, 1000) ?? 50;
    const { operations, inbox } = this.services;
    const logs = await Promise.all([operations.list({ limit }), inbox?.parked.operations({ limit }) ?? []]);
    this.replies.json(response, { operations: mergeOperations(logs, limit) });
  }
}
