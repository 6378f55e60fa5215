import { Type } from 'class-transformer';
import { ValidateBy, ValidateIf, ValidateNested } from 'class-validator';
import { AggregateId, OutboxEvent } from 'nestjs-transactional-outbox';
import { describe, expect, it } from 'vitest';
import { TYPE, useSchemaListener } from './schema-listener.js';

const listen = useSchemaListener();
const listOf = (length: number, item: object): object[] => Array.from({ length }, () => item);

describe.each([
  ['synchronous', (isValid: boolean) => isValid],
  ['asynchronous', async (isValid: boolean) => isValid],
])('a long list with a %s rule', (_, resultOf) => {
  let checks = 0;
  function validate(count: unknown): boolean | Promise<boolean> {
    checks += 1;
    return resultOf(count === 1);
  }

  class Line {
    @ValidateBy({ name: 'isOne', validator: { validate, defaultMessage: () => 'count is wrong' } })
    count: number;
  }

  class Box {
    @ValidateNested() @Type(() => Line) lines: Line[];
  }

  @OutboxEvent(TYPE, { aggregate: 'user' })
  class Packed {
    @AggregateId() id = '7';
    isDraft = false;
    @ValidateIf(({ isDraft }) => !isDraft) @ValidateNested() @Type(() => Box) boxes: Box[];
  }

  it.each([
    ['in one list', [{ lines: listOf(20_000, {}) }]],
    ['in many short lists', listOf(400, { lines: listOf(50, {}) })],
  ])('is not validated to its end if the items are invalid: %s', async (_, boxes) => {
    const { emit, queue, deadLetters } = await listen(Packed);
    checks = 0;
    await expect(emit({ boxes })).rejects.toThrow('boxes.0.lines.0.count is wrong');
    await queue({ id: '7', boxes });
    expect(await deadLetters()).toMatchObject([{ error: expect.stringContaining('is not valid') }]);
    expect(checks).toBeLessThan(5000);
  });

  it('is validated to its last item, unless a condition skips it', async () => {
    const { emit } = await listen(Packed);
    const lines = listOf(2500, { count: 1 });
    expect(await emit({ boxes: [{ lines }] })).toHaveProperty('boxes.0.lines.length', 2500);
    const boxes = [{ lines }, { lines: [...lines, {}] }];
    await expect(emit({ boxes })).rejects.toThrow('not valid: boxes.1.lines.2500.count is wrong. Nothing');
    expect(await emit({ boxes, isDraft: true })).toHaveProperty('boxes.length', 2);
  });
});
