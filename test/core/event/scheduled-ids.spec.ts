import { expect, it } from 'vitest';
import { newEventIdAt } from '../../../libs/outbox/src/core/event/envelope.js';

it('the ids of events with the same due time ascend, because a redrive compares parked events by id', () => {
  const ids = Array.from({ length: 1000 }, () => newEventIdAt(Date.UTC(2030, 0, 1)));
  expect(ids).toEqual([...new Set(ids)].sort());
});
