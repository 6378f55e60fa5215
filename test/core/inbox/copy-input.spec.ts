import { expect, it } from 'vitest';
import { copyInput } from '../../../libs/outbox/src/brokers/shared/copy-input.js';

it("a handler's changes to its copy of a message leave the original as it was", () => {
  const data = { items: ['a'], bytes: Buffer.from('b') };
  const copy = copyInput(data);
  expect(copy).toStrictEqual(data);
  Object.assign(copy, { last: copy.items.pop() });
  expect(data).toStrictEqual({ items: ['a'], bytes: Buffer.from('b') });
});
