import { ExecutionContextHost } from '@nestjs/core/helpers/execution-context-host.js';
import type { ReceivedEvent } from 'nestjs-transactional-outbox';
import { expect, it } from 'vitest';
import { saveInput } from '../../libs/outbox/src/inbox/core/save-input.js';

it('restores the message of a golevelup handler in place', () => {
  const data = { items: ['a'], bytes: Buffer.from('b') };
  const context = new ExecutionContextHost([data]);
  context.setType('rmq');
  const restore = saveInput(context, { payload: {} } as ReceivedEvent);
  Object.assign(data, { last: data.items.pop() });
  restore();
  expect(data).toStrictEqual({ items: ['a'], bytes: Buffer.from('b') });
});
