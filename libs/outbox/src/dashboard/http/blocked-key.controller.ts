import { BadRequestException, Body, ConflictException, Get, Post, Query, Req, Res } from '@nestjs/common';
import { BLOCKED_KEY_FILTER } from '../../core/manual-changes/filters.js';
import { holdersOf } from '../../operations/parked-messages/listed-messages.js';
import { ApiController, CHANGE, Fields } from './api-controller.js';

const PAGE_SIZE = 100;

export class BlockedKeyController extends ApiController {
  @Get()
  async list(@Query() query: unknown, @Res() response: unknown): Promise<void> {
    const fields = Fields.of(query, [...BLOCKED_KEY_FILTER, 'after']);
    const filter = fields.filter(BLOCKED_KEY_FILTER);
    const after = fields.rowId('after');
    const found = await this.services.blockedKeys.list(filter, { limit: PAGE_SIZE + 1, after });
    const blockedKeys = found.slice(0, PAGE_SIZE);
    const inbox = filter.destination === undefined && after === undefined ? this.services.inbox : undefined;
    this.replies.json(response, {
      blockedKeys,
      next: found.length > PAGE_SIZE ? blockedKeys.at(-1)?.heldBy.id : undefined,
      // The inbox may have a database of its own, whose failure must not hide the outbox.
      blockedByParked: await inbox?.parked.holders(PAGE_SIZE).then(
        (holders) => holdersOf(filter, holders),
        () => 'unknown',
      ),
    });
  }

  @Post('release')
  async release(@Body() body: unknown, @Req() request: unknown, @Res() response: unknown): Promise<void> {
    const fields = Fields.of(body, [...BLOCKED_KEY_FILTER, 'heldBy', ...CHANGE]);
    const key = {
      destination: fields.requiredText('destination', 100),
      aggregateType: fields.requiredText('aggregateType'),
      aggregateId: fields.requiredText('aggregateId'),
    };
    const heldBy = fields.rowId('heldBy');
    if (heldBy === undefined) throw new BadRequestException('"heldBy" is missing.');
    const change = this.operator.changeOf(request, fields);
    const count = await this.services.blockedKeys.release(key, change, { confirmedIds: [heldBy] });
    if (count === 0)
      throw new ConflictException(
        'The aggregate is no longer blocked by the event that was shown, so nothing was changed. Refresh the page.',
      );
    this.replies.json(response, { count });
  }
}
