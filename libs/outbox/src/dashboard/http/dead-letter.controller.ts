import { Body, ConflictException, Get, NotFoundException, Param, Post, Query, Req, Res } from '@nestjs/common';
import { DEAD_LETTER_FILTER } from '../../core/manual-changes/filters.js';
import type { DeadLetterDetails, RedriveOptions } from '../../operations/dead-letters/dead-letter.service.js';
import { warnOfCustomerMessages } from '../../operations/dead-letters/external-dead-letters.js';
import { parseId } from '../../operations/input/typed-text.js';
import { describeOvertaken, type OvertakenEvent } from '../../operations/overtaken-events.js';
import { ApiController, CHANGE, Fields } from './api-controller.js';
import { confirmationOf } from './confirmation.js';

const PAGE_SIZE = 50;
const LARGEST_PAGE = 200;
const MAX_CHANGED = 1_000_000_000;

/** Lists, redrives and discards dead letters. A payload is sent only when it is requested by id. */
export class DeadLetterController extends ApiController {
  @Get()
  async list(@Query() query: unknown, @Res() response: unknown): Promise<void> {
    const fields = Fields.of(query, [...DEAD_LETTER_FILTER, 'after', 'limit']);
    const limit = fields.wholeNumber('limit', 1, LARGEST_PAGE) ?? PAGE_SIZE;
    const page = { limit: limit + 1, after: fields.rowId('after') };
    const found = await this.services.deadLetters.list(fields.filter(DEAD_LETTER_FILTER), page);
    const deadLetters = await this.services.events.withTenants(found.slice(0, limit));
    this.replies.json(response, { deadLetters, next: found.length > limit ? deadLetters.at(-1)?.id : undefined });
  }

  /** Previews a change. It is a POST because a list of ids may not fit in a URL. */
  @Post('count')
  async count(@Body() body: unknown, @Res() response: unknown): Promise<void> {
    const filter = Fields.ofFilter(body, DEAD_LETTER_FILTER).filter(DEAD_LETTER_FILTER);
    const { deadLetters, dedupeWindowMs } = this.services;
    const [ids, plan] = await Promise.all([deadLetters.ids(filter), deadLetters.planRedrive(filter)]);
    this.replies.json(response, {
      ...confirmationOf(ids),
      inOrder: plan.overtaken.length === 0 ? undefined : confirmationOf(plan.ids),
      leftOut: describeOvertaken(plan.overtaken),
      mayBeStale: await deadLetters.mayBeStale(filter),
      repeats: await deadLetters.describeRepeats(filter, { dedupeWindowMs }),
      discardWarning: await warnOfCustomerMessages(this.services, filter),
    });
  }

  @Get(':id')
  async show(@Param('id') id: string, @Res() response: unknown): Promise<void> {
    const { payload, headers: _headers, ...details } = await this.find(id);
    const [named] = await this.services.events.withTenants([details]);
    this.replies.json(response, { ...named, payloadCharacters: payload?.length });
  }

  @Get(':id/payload')
  async payload(@Param('id') id: string, @Res() response: unknown): Promise<void> {
    const { payload, headers } = await this.find(id);
    this.replies.json(response, { payload, headers });
  }

  @Post('redrive')
  async redrive(@Body() body: unknown, @Req() request: unknown, @Res() response: unknown): Promise<void> {
    const fields = Fields.ofFilter(body, DEAD_LETTER_FILTER, [
      ...CHANGE,
      'atMost',
      'digest',
      'perSecond',
      'allowOutOfOrder',
      'allowRepeats',
    ]);
    const change = this.operator.changeOf(request, fields);
    let leftOut: string | undefined;
    const { deadLetters } = this.services;
    const filter = fields.filter(DEAD_LETTER_FILTER);
    const allowOutOfOrder = fields.flag('allowOutOfOrder');
    const options = {
      ...(await confirmed(fields, async () => (await deadLetters.planRedrive(filter, { allowOutOfOrder })).ids)),
      perSecond: fields.wholeNumber('perSecond', 1, 10_000),
      allowOutOfOrder,
      allowRepeats: fields.flag('allowRepeats'),
      dedupeWindowMs: this.services.dedupeWindowMs,
      onLeftOut: (events: readonly OvertakenEvent[]): void => {
        leftOut = describeOvertaken(events);
      },
    };
    const count = await deadLetters.redrive(filter, change, options);
    if (count === 0 && leftOut !== undefined) throw new ConflictException(`Nothing was redriven. ${leftOut}`);
    this.replies.json(response, { count: requireChanged(count), leftOut });
  }

  @Post('discard')
  async discard(@Body() body: unknown, @Req() request: unknown, @Res() response: unknown): Promise<void> {
    const fields = Fields.ofFilter(body, DEAD_LETTER_FILTER, [...CHANGE, 'atMost', 'digest']);
    const change = this.operator.changeOf(request, fields);
    const filter = fields.filter(DEAD_LETTER_FILTER);
    const options = await confirmed(fields, () => this.services.deadLetters.ids(filter));
    const count = await this.services.deadLetters.discard(filter, change, options);
    this.replies.json(response, { count: requireChanged(count) });
  }

  private async find(id: string): Promise<DeadLetterDetails> {
    const found = await this.services.deadLetters.show(parseId(id, 'row'));
    if (found === undefined)
      throw new NotFoundException(`There is no dead letter ${id}. It may have been redriven or discarded.`);
    return found;
  }
}

/** Selects the oldest `atMost` matches. If the request has a preview's `digest`, their ids must match it. */
async function confirmed(fields: Fields, listIds: () => Promise<readonly string[]>): Promise<RedriveOptions> {
  const limit = fields.requiredNumber('atMost', 1, MAX_CHANGED);
  const digest = fields.text('digest');
  if (digest === undefined) return { limit };
  const confirmedIds = (await listIds()).slice(0, limit);
  if (confirmationOf(confirmedIds).digest === digest) return { confirmedIds };
  throw new ConflictException(
    'The dead letters have changed since they were counted, so nothing was changed. Refresh the page.',
  );
}

function requireChanged(count: number): number {
  if (count > 0) return count;
  throw new ConflictException('Nothing matches any more, so nothing was changed. Refresh the page.');
}
