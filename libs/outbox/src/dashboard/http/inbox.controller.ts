import {
  BadRequestException,
  Body,
  ConflictException,
  Get,
  Logger,
  NotFoundException,
  Param,
  Post,
  Query,
  Req,
  Res,
} from '@nestjs/common';
import { logLine } from '../../core/support/log-text.js';
import { toListed } from '../../operations/parked-messages/listed-messages.js';
import { countOutcomes } from '../../operations/parked-messages/redrive-counts.js';
import { type DashboardServices } from '../dashboard-services.js';
import { ApiController, CHANGE, Fields, inBatches } from './api-controller.js';

const PAGE_SIZE = 100;

/** The consuming side of this application. Changes go into the audit log and the application's log. */
export class InboxController extends ApiController {
  private readonly logger = new Logger('OutboxDashboard');

  @Get()
  async read(@Query() query: unknown, @Res() response: unknown): Promise<void> {
    const fields = Fields.of(query, ['heldBy', 'consumer', 'cause', 'after']);
    const heldBy = fields.text('heldBy');
    if (heldBy !== undefined) requireParkedId(heldBy);
    const filter = {
      heldBy,
      consumer: fields.text('consumer'),
      cause: fields.text('cause'),
      after: fields.rowId('after'),
    };
    const { backlog, parked } = this.inbox();
    const [consumers, found] = await Promise.all([backlog.read(), parked.list({ ...filter, limit: PAGE_SIZE + 1 })]);
    const page = found.slice(0, PAGE_SIZE).map(toListed);
    this.replies.json(response, {
      consumers,
      parked: page,
      next: found.length > PAGE_SIZE ? page.at(-1)?.id : undefined,
    });
  }

  @Get('parked/:id/body')
  async body(@Param('id') id: string, @Res() response: unknown): Promise<void> {
    requireParkedId(id);
    const [message] = await this.inbox().parked.list({ ids: [id] });
    if (message === undefined)
      throw new NotFoundException(`There is no parked message ${id}. It may have been redriven or discarded.`);
    this.replies.json(response, { payload: this.inbox().parked.maskedBody(message), headers: message.headers });
  }

  @Post('preview')
  async preview(@Body() body: unknown, @Res() response: unknown): Promise<void> {
    const fields = Fields.ofFilter(body, ['ids', 'consumer', 'cause']);
    const { parked } = this.inbox();
    const filter = { ids: parkedIds(fields), consumer: fields.text('consumer'), cause: fields.text('cause') };
    const messages = await parked.keys(filter);
    const ids = messages.map(({ id }) => id);
    const leftOut = new Set(await parked.findLeftOut(ids));
    this.replies.json(response, {
      batches: inBatches(ids.filter((id) => !leftOut.has(id))),
      leftOut: leftOut.size,
      followers: await parked.countFollowers(ids),
    });
  }

  @Post('redrive')
  async redrive(@Body() body: unknown, @Req() request: unknown, @Res() response: unknown): Promise<void> {
    const fields = Fields.of(body, ['ids', 'allowOutOfOrder', ...CHANGE]);
    const { ids, change } = await this.readChange(fields, request);
    const options = { allowOutOfOrder: fields.flag('allowOutOfOrder') };
    const result = await this.inbox().parked.redrive({ ids, limit: ids.length }, change, options);
    const { processed, failed } = result;
    this.logChange('parked messages redriven by an operator', change, {
      processed: processed.length,
      failed: failed.length,
    });
    this.replies.json(response, { count: processed.length, ...countOutcomes(result, ids) });
  }

  @Post('discard')
  async discard(@Body() body: unknown, @Req() request: unknown, @Res() response: unknown): Promise<void> {
    this.replies.json(response, await this.unblock('discard', body, request));
  }

  @Post('release')
  async release(@Body() body: unknown, @Req() request: unknown, @Res() response: unknown): Promise<void> {
    this.replies.json(response, await this.unblock('release', body, request));
  }

  private async unblock(action: 'discard' | 'release', body: unknown, request: unknown): Promise<object> {
    const { ids, change } = await this.readChange(Fields.of(body, ['ids', ...CHANGE]), request);
    const { count, ...result } = await this.inbox().parked.unblock(action, { ids }, change);
    if (action === 'release' && count === 0)
      throw new ConflictException('The messages no longer block an aggregate. Refresh the page.');
    this.logChange(`parked messages ${action === 'discard' ? 'discarded' : 'released'} by an operator`, change, {
      count,
    });
    return { count, followers: countOutcomes(result).followers };
  }

  private async readChange(fields: Fields, request: unknown) {
    const ids = parkedIds(fields);
    if (ids === undefined) throw new BadRequestException('"ids" is missing.');
    const change = this.operator.changeOf(request, fields);
    const messages = await this.inbox().parked.list({ ids, limit: 1 });
    if (messages.length === 0) throw new ConflictException('The messages are no longer parked. Refresh the page.');
    return { ids, change };
  }

  private logChange(phrase: string, change: { by: string; reason: string }, counts: Record<string, number>): void {
    this.logger.log(logLine(phrase, { ...change, ...counts }));
  }

  private inbox(): NonNullable<DashboardServices['inbox']> {
    const { inbox } = this.services;
    if (inbox === undefined) throw new NotFoundException('This application has no inbox.');
    return inbox;
  }
}

function requireParkedId(id: string): void {
  if (!/^\d{1,18}$/.test(id)) throw new BadRequestException('The id of a parked message must be a number.');
}

function parkedIds(fields: Fields): readonly string[] | undefined {
  const ids = fields.ids('ids');
  if (ids === undefined || ids.every((id) => /^\d+$/.test(id))) return ids;
  throw new BadRequestException('"ids" must contain the numeric ids of parked messages.');
}
