import { Body, ConflictException, Inject, Post, Req, Res } from '@nestjs/common';
import { REPLAY_FILTER } from '../../core/manual-changes/filters.js';
import { parseId } from '../../operations/input/typed-text.js';
import { describeOvertaken, type EventAtDestination } from '../../operations/overtaken-events.js';
import {
  MAX_AT_MOST,
  REPLAY_EFFECT,
  type ReplayFilter,
  type ReplayPlan,
} from '../../operations/replay/replay.service.js';
import { warnOfUnconfigured } from '../../operations/replay/unconfigured-warning.js';
import { type DashboardServices, SERVICES } from '../dashboard-services.js';
import { ReplayRun } from '../replay-run.js';
import { CHANGE, Fields, MOST_IDS, Operator, Replies } from './api-controller.js';
import { confirmationOf } from './confirmation.js';

export class ReplayController {
  constructor(
    @Inject(SERVICES) private readonly services: DashboardServices,
    @Inject(ReplayRun) private readonly run: ReplayRun,
    @Inject(Operator) private readonly operator: Operator,
    @Inject(Replies) private readonly replies: Replies,
  ) {}

  /** The destinations that a filter selects. An open tab repeats this request. */
  @Post('count')
  async count(@Body() body: unknown, @Res() response: unknown): Promise<void> {
    const filter = filterOf(Fields.ofFilter(body, REPLAY_FILTER, ['includeDiscarded']));
    const { replays, dedupeWindowMs } = this.services;
    const { destinations, refusal, overtaken } = await replays.plan(filter, { dedupeWindowMs });
    const discarded = destinations.length === 0 ? await replays.countDiscarded(filter) : undefined;
    this.replies.json(response, { destinations, refusal, discarded, leftOut: describeOvertaken(overtaken) });
  }

  /** What the dialog shows, and what the start sends back. */
  @Post('preview')
  async preview(@Body() body: unknown, @Res() response: unknown): Promise<void> {
    const filter = filterOf(Fields.ofFilter(body, REPLAY_FILTER, ['includeDiscarded']));
    const { replays, destinations: known, dedupeWindowMs } = this.services;
    const plan = await replays.plan(filter, { dedupeWindowMs });
    const { destinations, refusal, repeats, overtaken, exceptIds } = plan;
    const selected =
      destinations.length === 1 ? await replays.select(plan.filter, { exceptIds, atMost: MAX_AT_MOST }) : [];
    const leftOut = new Set(idsOf(overtaken));
    const inOrder = selected.filter(({ eventId }) => !leftOut.has(eventId));
    this.replies.json(response, {
      destinations,
      refusal,
      repeats,
      ...confirmationOf(idsOf(selected)),
      inOrder: leftOut.size === 0 ? undefined : confirmationOf(idsOf(inOrder)),
      leftOut: describeOvertaken(overtaken),
      // An inbox that has no record of an ordered event can refuse it as stale.
      mayBeStale: leftOut.size > 0 || (repeats !== undefined && selected.some(({ isOrdered }) => isOrdered)),
      // The oldest undelivered events are the first to be delivered meanwhile.
      selection: { ...plan.filter, ...(exceptIds.length > 0 && { exceptIds: exceptIds.slice(0, MOST_IDS) }) },
      effect: REPLAY_EFFECT,
      olderData: await replays.warnOfOlderData(inOrder),
      warning: await warnOfUnconfigured(known, destinations),
    });
  }

  @Post()
  async start(@Body() body: unknown, @Req() request: unknown, @Res() response: unknown): Promise<void> {
    const fields = Fields.ofFilter(body, REPLAY_FILTER, [
      ...CHANGE,
      'atMost',
      'digest',
      'perSecond',
      'allowOutOfOrder',
      'allowRepeats',
      'includeDiscarded',
      'exceptIds',
    ]);
    const change = this.operator.changeOf(request, fields);
    const options = {
      atMost: fields.requiredNumber('atMost', 1, MAX_AT_MOST),
      perSecond: fields.wholeNumber('perSecond', 1, 10_000),
      allowOutOfOrder: fields.flag('allowOutOfOrder'),
      allowRepeats: fields.flag('allowRepeats'),
      dedupeWindowMs: this.services.dedupeWindowMs,
      exceptIds: fields.ids('exceptIds')?.map((id) => parseId(id, 'event')),
    };
    const plan = await this.services.replays.plan(filterOf(fields), options);
    const refusal = refusalOf(plan, options.atMost);
    if (refusal !== undefined) throw new ConflictException(`Nothing was sent. ${refusal}`);
    const exceptIds = [...plan.exceptIds, ...idsOf(plan.overtaken)];
    const confirmedIds = idsOf(await this.services.replays.select(plan.filter, { ...options, exceptIds }));
    const digest = fields.text('digest');
    if (digest !== undefined && digest !== confirmationOf(confirmedIds).digest)
      throw new ConflictException('Nothing was sent. Other events match than the preview counted. Preview again.');
    const replay = await this.run.start(plan.filter, change, { ...options, exceptIds, confirmedIds });
    this.replies.json(response, { replay, leftOut: describeOvertaken(plan.overtaken) });
  }

  @Post('stop')
  async stop(@Body() body: unknown, @Res() response: unknown): Promise<void> {
    Fields.of(body, []);
    if (!(await this.services.replays.stop())) throw new ConflictException('No replay is running.');
    this.replies.json(response, {});
  }
}

function refusalOf({ destinations, refusal, repeats, overtaken }: ReplayPlan, atMost: number): string | undefined {
  const count = destinations[0]?.count ?? 0;
  if (refusal !== undefined) return `${refusal} Choose a destination.`;
  if (count === 0) return 'Nothing matches any more. Preview again.';
  if (count - overtaken.length > atMost) return 'More events match than the preview counted. Preview again.';
  if (repeats !== undefined) return `${repeats} Select later events, or allow repeats.`;
  return count <= overtaken.length ? describeOvertaken(overtaken) : undefined;
}

function idsOf(events: readonly EventAtDestination[]): string[] {
  return events.map(({ eventId }) => eventId);
}

function filterOf(fields: Fields): ReplayFilter {
  return { ...fields.filter(REPLAY_FILTER), ...(fields.flag('includeDiscarded') && { includeDiscarded: true }) };
}
