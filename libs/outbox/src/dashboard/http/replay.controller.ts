import { Body, ConflictException, Inject, Post, Req, Res } from '@nestjs/common';
import { REPLAY_FILTER } from '../../core/manual-changes/filters.js';
import { dedupeWarning } from '../../operations/dedupe-warning.js';
import type { ReplayFilter } from '../../operations/replay/replay.service.js';
import { warnOfUnconfigured } from '../../operations/replay/unconfigured-warning.js';
import { type DashboardServices, SERVICES } from '../dashboard-services.js';
import { ReplayRun } from '../replay-run.js';
import { CHANGE, Fields, Operator, Replies } from './api-controller.js';

export class ReplayController {
  constructor(
    @Inject(SERVICES) private readonly services: DashboardServices,
    @Inject(ReplayRun) private readonly run: ReplayRun,
    @Inject(Operator) private readonly operator: Operator,
    @Inject(Replies) private readonly replies: Replies,
  ) {}

  @Post('preview')
  async preview(@Body() body: unknown, @Res() response: unknown): Promise<void> {
    const filter = filterOf(Fields.ofFilter(body, REPLAY_FILTER, ['includeDiscarded']));
    const destinations = await this.services.replays.preview(filter);
    const times = destinations.map(({ oldest }) => oldest);
    const warnings = [
      dedupeWarning(times, this.services.dedupeWindowMs),
      await warnOfUnconfigured(this.services.destinations, destinations),
    ];
    const discarded = destinations.length === 0 ? await this.services.replays.countDiscarded(filter) : undefined;
    this.replies.json(response, { destinations, discarded, warning: warnings.filter(Boolean).join(' ') || undefined });
  }

  @Post()
  async start(@Body() body: unknown, @Req() request: unknown, @Res() response: unknown): Promise<void> {
    const fields = Fields.ofFilter(body, REPLAY_FILTER, [
      ...CHANGE,
      'atMost',
      'perSecond',
      'allowOutOfOrder',
      'includeDiscarded',
    ]);
    const change = this.operator.changeOf(request, fields);
    const limits = {
      atMost: fields.requiredNumber('atMost', 1, 1_000_000),
      perSecond: fields.wholeNumber('perSecond', 1, 10_000),
      allowOutOfOrder: fields.flag('allowOutOfOrder'),
    };
    const replay = await this.run.start(filterOf(fields), change, limits);
    if (replay.total === 0)
      throw new ConflictException('Nothing matches any more, so nothing is sent. Refresh the page.');
    this.replies.json(response, { replay });
  }

  @Post('stop')
  stop(@Body() body: unknown, @Res() response: unknown): void {
    Fields.of(body, []);
    if (!this.run.stop()) throw new ConflictException('No replay is running in this process.');
    this.replies.json(response, {});
  }
}

function filterOf(fields: Fields): ReplayFilter {
  return { ...fields.filter(REPLAY_FILTER), ...(fields.flag('includeDiscarded') && { includeDiscarded: true }) };
}
