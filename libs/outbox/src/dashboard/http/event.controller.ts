import { Body, ConflictException, Get, NotFoundException, Param, Post, Query, Req, Res } from '@nestjs/common';
import { EVENT_FILTER, RETRY_FILTER } from '../../core/manual-changes/filters.js';
import { parseCause, parseId } from '../../operations/input/typed-text.js';
import { EVENT_NOT_FOUND } from '../../operations/search/event-log.service.js';
import { EventFilter } from '../../operations/search/event-views.js';
import { ApiController, CHANGE, Fields } from './api-controller.js';

const MOST_GROUPS = 100;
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
    const endpoint = Fields.of(query, ['endpoint']).text('endpoint');
    const { events, inbox } = this.services;
    const [groups, parked = []] = await Promise.all([
      events.failures({ endpoint, limit: MOST_GROUPS + 1 }),
      endpoint === undefined ? inbox?.parked.failures() : [],
    ]);
    this.replies.json(response, {
      groups: [...(await events.withTenants(groups.slice(0, MOST_GROUPS))), ...parked.slice(0, MOST_GROUPS)],
      hasMore: Math.max(groups.length, parked.length) > MOST_GROUPS,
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
    this.replies.json(response, { count: await this.services.events.countRetrying(filter) });
  }

  @Post('retry')
  async retry(@Body() body: unknown, @Req() request: unknown, @Res() response: unknown): Promise<void> {
    const fields = Fields.ofFilter(body, RETRY_FILTER, CHANGE);
    const count = await this.services.events.retryNow(eventFilter(fields), this.operator.changeOf(request, fields));
    if (count === 0) throw new ConflictException('No matching event is retrying. Refresh the page.');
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
