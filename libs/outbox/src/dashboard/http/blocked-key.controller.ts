import { Body, ConflictException, Get, Post, Query, Req, Res } from '@nestjs/common';
import { BLOCKED_KEY_FILTER } from '../../core/manual-changes/filters.js';
import { ApiController, CHANGE, Fields } from './api-controller.js';

const LONGEST_LIST = 100;

export class BlockedKeyController extends ApiController {
  @Get()
  async list(@Query() query: unknown, @Res() response: unknown): Promise<void> {
    const filter = Fields.of(query, BLOCKED_KEY_FILTER).filter(BLOCKED_KEY_FILTER);
    const found = await this.services.blockedKeys.list(filter, { limit: LONGEST_LIST + 1 });
    this.replies.json(response, {
      blockedKeys: found.slice(0, LONGEST_LIST),
      hasMore: found.length > LONGEST_LIST,
      // The inbox may have a database of its own, whose failure must not hide the outbox.
      blockedByParked: await this.services.inbox?.parked.holders(LONGEST_LIST).catch(() => 'unknown'),
    });
  }

  @Post('release')
  async release(@Body() body: unknown, @Req() request: unknown, @Res() response: unknown): Promise<void> {
    const fields = Fields.of(body, [...BLOCKED_KEY_FILTER, ...CHANGE]);
    const key = {
      destination: fields.requiredText('destination', 100),
      aggregateType: fields.requiredText('aggregateType'),
      aggregateId: fields.requiredText('aggregateId'),
    };
    const count = await this.services.blockedKeys.release(key, this.operator.changeOf(request, fields));
    if (count === 0)
      throw new ConflictException(
        'The aggregate is no longer blocked by a dead letter or a deferred event. Refresh the page.',
      );
    this.replies.json(response, { count });
  }
}
