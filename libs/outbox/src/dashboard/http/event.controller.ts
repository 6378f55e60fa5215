import { Body, ConflictException, Get, NotFoundException, Param, Post, Query, Req, Res } from '@nestjs/common';
import { EVENT_FILTER, RETRY_FILTER } from '../../core/manual-changes/filters.js';
import { parseCause, parseId } from '../../operations/input/typed-text.js';
import { EVENT_NOT_FOUND } from '../../operations/search/event-log.service.js';
import { EventFilter } from '../../operations/search/event-views.js';
import { ApiController, CHANGE, Fields, inBatches } from './api-controller.js';

const GROUPS_PER_PAGE = 100;
const LAST_GROUP_PAGE = 99_800;
const LONGEST_SEARCH_MS = 60_000;

/** Search, timelines and failure groups. A payload is sent only when it is requested by its event id. */
export class EventController extends ApiController {
  @Get()
  async search(@Query() query: unknown, @Res() response: unknown): Promise<void> {
    const fields = Fields.of(query, [...EVENT_FILTER, 'after', 'timeBudgetMs']);
    const timeBudgetMs = fields.wholeNumber('timeBudgetMs', 1, LONGEST_SEARCH_MS);
    this.replies.json(
      response,
      await this.services.events.search(eventFilter(fields), { after: fields.text('after'), timeBudgetMs }),
    );
  }

  @Get('failures')
  async failures(@Query() query: unknown, @Res() response: unknown): Promise<void> {
    const fields = Fields.of(query, ['endpoint', 'after']);
    const endpoint = fields.text('endpoint');
    // Groups are sorted by size, so a page starts at a position.
    const start = fields.wholeNumber('after', 0, LAST_GROUP_PAGE) ?? 0;
    const end = start + GROUPS_PER_PAGE;
    const { events, inbox } = this.services;
    const [groups, parked = []] = await Promise.all([
      events.failures({ endpoint, limit: end + 1 }),
      endpoint === undefined ? inbox?.parked.failures() : [],
    ]);
    this.replies.json(response, {
      groups: [...(await events.withTenants(groups.slice(start, end))), ...parked.slice(start, end)],
      next: Math.max(groups.length, parked.length) > end ? end : undefined,
      ungrouped: await events.countUngroupedFailures(endpoint),
    });
  }

  @Get(':id')
  async timeline(@Param('id') id: string, @Res() response: unknown): Promise<void> {
    this.replies.json(response, found(await this.services.events.timeline(parseId(id, 'event'))));
  }

  @Get(':id/payload')
  async payload(@Param('id') id: string, @Res() response: unknown): Promise<void> {
    this.replies.json(response, found(await this.services.events.payload(id)));
  }

  @Post('retry/count')
  async countRetrying(@Body() body: unknown, @Res() response: unknown): Promise<void> {
    const filter = eventFilter(Fields.ofFilter(body, RETRY_FILTER));
    const ids = await this.services.events.findRetrying(filter);
    this.replies.json(response, { count: ids.length, batches: inBatches(ids) });
  }

  @Post('retry')
  async retry(@Body() body: unknown, @Req() request: unknown, @Res() response: unknown): Promise<void> {
    const fields = Fields.ofFilter(body, RETRY_FILTER, [...CHANGE, 'confirmedIds']);
    const confirmedIds = fields.ids('confirmedIds')?.map((id) => parseId(id, 'row'));
    const change = this.operator.changeOf(request, fields);
    const count = await this.services.events.retryNow(eventFilter(fields), change, { confirmedIds });
    // Other batches of the same confirmation may still have events.
    if (count === 0 && confirmedIds === undefined)
      throw new ConflictException('No matching event is retrying. Refresh the page.');
    const holds = (await this.services.events.findHolds(eventFilter(fields))).filter(
      ({ reason }) => reason !== 'breaker',
    );
    this.replies.json(response, { count, ...(holds.length > 0 && { holds }) });
  }

  @Post('discard')
  async discard(@Body() body: unknown, @Req() request: unknown, @Res() response: unknown): Promise<void> {
    const fields = Fields.of(body, ['eventId', 'destination', ...CHANGE]);
    const filter = { eventIds: [fields.requiredText('eventId')], destination: fields.requiredText('destination', 100) };
    const result = await this.services.events.discardPending(filter, this.operator.changeOf(request, fields));
    if (result.inFlight > 0) throw new ConflictException('The event is in flight. Try again after this attempt.');
    if (result.discarded === 0) throw new ConflictException('The event is no longer pending. Refresh the page.');
    this.replies.json(response, { count: result.discarded });
  }

  @Post('cancel')
  async cancel(@Body() body: unknown, @Req() request: unknown, @Res() response: unknown): Promise<void> {
    const fields = Fields.of(body, ['eventId', ...CHANGE]);
    const isCanceled = await this.services.events.cancel(
      fields.requiredText('eventId'),
      this.operator.changeOf(request, fields),
    );
    if (!isCanceled) throw new ConflictException('The event is no longer scheduled. Refresh the page.');
    this.replies.json(response, {});
  }
}

function found<T>(value: T | undefined): T {
  if (value === undefined) throw new NotFoundException(EVENT_NOT_FOUND);
  return value;
}

function eventFilter(fields: Fields): EventFilter {
  const filter = fields.filter(EVENT_FILTER);
  return { ...filter, cause: filter.cause && parseCause(filter.cause) };
}
