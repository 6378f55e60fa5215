import { randomUUID } from 'node:crypto';
import { Post } from '@nestjs/common';
import { Type } from 'class-transformer';
import { IsOptional, IsString, ValidateNested } from 'class-validator';
import { type EventClass, eventSchema, Inbox, InboxEvent, OutboxEvent } from 'nestjs-transactional-outbox';
import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { deliver } from '../event/unit-listener.js';
import { handler, usePrograms } from './discovery/handler-app.js';

const start = usePrograms();

@OutboxEvent('replied', { aggregate: 'thread', aggregateId: 'id' })
class WithRules {
  @IsString() id: string;
  @IsOptional() @ValidateNested() @Type(() => WithRules) reply?: WithRules;
}

const thread: z.ZodType<object> = z.object({ id: z.string(), reply: z.lazy(() => thread).optional() });

@OutboxEvent('replied', { aggregate: 'thread', aggregateId: 'id' })
class WithSchema extends eventSchema(thread) {}

function nested(levels: number, id: unknown = '1'): object {
  return levels === 1 ? { id } : { id: '1', reply: nested(levels - 1, id) };
}

describe.each<EventClass>([WithRules, WithSchema])('a recursive event class: %o', (eventClass) => {
  it('is received up to the depth that an emit accepts, and refused beyond it', async () => {
    const controllers = [
      handler('Threads', [Post('events'), Inbox('threads')], { parameters: [InboxEvent(eventClass)] }),
    ];
    const app = await start({ controllers });
    const send = (data: object) => app.deliver({ id: randomUUID(), type: 'replied', data });
    expect(await send(nested(500))).toMatchObject({ status: 201 });
    expect(await send(nested(500, 7))).toMatchObject({ status: 422 });
    for (const levels of [995, 501]) {
      expect(await send(nested(levels))).toMatchObject({ status: 422, text: expect.stringContaining('500 levels') });
    }
  });

  it('is emitted up to that depth', async () => {
    const event = (levels: number) => Object.assign(new eventClass(), nested(levels));
    expect(JSON.stringify(await deliver(event(500)))).toBe(JSON.stringify(nested(500)));
    await expect(deliver(event(501))).rejects.toThrow('500 levels');
  });
});
