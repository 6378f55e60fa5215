import { Injectable } from '@nestjs/common';
import { Inbox, type ListenerAttempt, OnOutboxEvent } from 'nestjs-transactional-outbox';
import { expect, it } from 'vitest';
import { ItemSold, routedTo, useApplications } from './listener-app.js';

const { start } = useApplications();

it('a listener without a transaction that forgets @InboxAttempt() fails at class definition', () => {
  const define = () => {
    class Mail {
      @OnOutboxEvent('mail', ItemSold, { transaction: false })
      onSold(_: ItemSold, { idempotencyKey }: ListenerAttempt) {
        return idempotencyKey;
      }
    }
    return Mail;
  };
  expect(define).toThrow('Mail.onSold: the second parameter has no decorator. Add @InboxAttempt()');
});

it('a batch listener whose parameter is typed as a single event instead of an array fails at startup', async () => {
  @Injectable()
  class Mail {
    @OnOutboxEvent('mail', ItemSold, { batch: {} })
    onSold({ sku }: ItemSold) {
      return sku;
    }
  }
  await expect(start({ outbox: routedTo(['mail']), providers: [Mail] })).rejects.toThrow('as ItemSold[]');
});

it('a listener that declares an array without "batch" fails at startup', async () => {
  @Injectable()
  class Mail {
    @OnOutboxEvent('mail', ItemSold)
    onSold(events: ItemSold[]) {
      return events.length;
    }
  }
  await expect(start({ outbox: routedTo(['mail']), providers: [Mail] })).rejects.toThrow(
    'Mail.onSold declares an array',
  );
});

it.each([{ transaction: false }, { maxAttempts: 3 }])(
  '@Inbox() throws if %j is set next to "background" instead of inside it',
  (setting) => {
    expect(() => Inbox('github', { background: true, ...setting })(class {})).toThrow('belongs inside "background"');
  },
);
