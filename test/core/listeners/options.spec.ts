import { Controller, Injectable, Post, type Type } from '@nestjs/common';
import { EventPattern } from '@nestjs/microservices';
import { Test } from '@nestjs/testing';
import {
  AggregateId,
  ConfigurationError,
  InboxTransaction,
  OnOutboxEvent,
  type OnOutboxEventOptions,
  OutboxEvent,
} from 'nestjs-transactional-outbox';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import { drain, OutboxTestingModule } from 'nestjs-transactional-outbox/testing';
import { describe, expect, it } from 'vitest';
import { ItemSold, routedTo, type Setup, sell, useApplications } from './listener-app.js';
import { automatic } from './recording-listener.js';

@OutboxEvent('item.returned', { aggregate: 'item' })
class ItemReturned {
  @AggregateId()
  sku!: string;
}

@OutboxEvent('item.lost', { aggregate: 'item' })
class ItemLost {
  @AggregateId()
  sku!: string;
}

const send = (): Promise<void> => Promise.reject(new Error('mailbox full'));

/** One consumer with three methods. */
function mailWith(sold: OnOutboxEventOptions, returned: OnOutboxEventOptions, lost = returned): Type {
  @Injectable()
  class Mail {
    @OnOutboxEvent('mail', ItemSold, sold)
    async onSold(): Promise<void> {
      await send();
    }

    @OnOutboxEvent('mail', ItemReturned, returned)
    async onReturned(): Promise<void> {
      await send();
    }

    @OnOutboxEvent('mail', ItemLost, lost)
    async onLost(): Promise<void> {
      await send();
    }
  }
  return Mail;
}

const entry = (settings: object) => ({ destinations: { mail: { transport: new InProcessTransport(), ...settings } } });

describe('listener options at class definition', () => {
  it.each<[unknown, string]>([
    [null, 'the options are null'],
    [[], 'the options are []'],
    [{ transaction: 'false' }, '"transaction" must be true or false'],
    [{ transaction: false, batch: {} }, '"batch" needs a transaction'],
    [{ transaction: false, onStale: 'skip' }, '"onStale" needs a transaction'],
    [{ batch: {}, onStale: 'skip' }, '"onStale" cannot be combined with "batch"'],
    [{ batch: {}, batchSize: 5 }, '"batch.size" replaces "batchSize"'],
    [{ batch: true }, '"batch" is true. Use the form'],
    [{ batch: null }, '"batch" is null. Use the form'],
    [{ batch: [] }, '"batch" is []. Use the form'],
    [{ batch: { wait: 5 } }, '"batch" is {"wait":5}. Use the form'],
    [{ batch: { size: 0 } }, 'batch.size is 0; it must be a whole number from 1 to 1000'],
    [{ batch: { size: 1001 } }, 'batch.size is 1001'],
    [{ batch: { waitMs: -1 } }, 'batch.waitMs is -1; it must be a whole number from 0 to 60000'],
    [{ batch: { groupBy: 'tenant' } }, 'batch.groupBy'],
  ])('%j is rejected', (options, message) => {
    const define = () => OnOutboxEvent('mail', ItemSold, options as never);
    expect(define).toThrow(ConfigurationError);
    expect(define).toThrow(`@OnOutboxEvent('mail'): ${message}`);
  });

  it.each(['transactional', 'keepResult'])('the unknown option %s is refused', (name) => {
    expect(() => OnOutboxEvent('mail', ItemSold, { [name]: true })).toThrow(`"${name}" is not an option`);
  });
});

describe('the method of a listener', () => {
  const startupOf = async (listener: Type): Promise<unknown> => {
    const module = await Test.createTestingModule({
      imports: [OutboxTestingModule],
      controllers: [listener],
    }).compile();
    return module.init();
  };

  it('cannot use @InboxTransaction() with transaction: false', async () => {
    @Controller()
    class Mail {
      @OnOutboxEvent('mail', ItemSold, { transaction: false })
      async onSold(@InboxTransaction() _manager: unknown): Promise<void> {
        await send();
      }
    }
    await expect(startupOf(Mail)).rejects.toThrow('Mail.onSold has "transaction: false", so @InboxTransaction()');
  });

  it.each([
    ['a route', { transaction: false }, Post()],
    ['a route', { batch: {} }, Post()],
    ['a broker handler', { transaction: false }, EventPattern('items')],
    ['a broker handler', { batch: {} }, EventPattern('items')],
  ])('cannot also be %s with %j', async (_, options, Other) => {
    @Controller()
    class Mail {
      @(Other as MethodDecorator)
      @OnOutboxEvent('mail', ItemSold, options)
      async onSold(): Promise<void> {
        await send();
      }
    }
    await expect(startupOf(Mail)).rejects.toThrow(/Mail\.onSold .* cannot also be a route or a broker handler/);
  });

  it.each<[string, Type, RegExp]>([
    ['"transaction"', mailWith({ transaction: false }, {}), /onSold and Mail\.onReturned .* differ in "transaction"/],
    ['"batch"', mailWith({ batch: {} }, {}), /onSold and Mail\.onReturned .* a batch listener must be its only method/],
    [
      'a setting',
      mailWith({ concurrency: 1 }, {}, { concurrency: 2 }),
      /onSold and Mail\.onLost .* differ in "concurrency"/,
    ],
  ])('must match the other methods of its consumer in %s', async (_, listener, message) => {
    await expect(startupOf(listener)).rejects.toThrow(message);
  });
});

describe('the settings of a destination', () => {
  const { start } = useApplications();

  async function attemptsWith(outbox: Setup['outbox'], listener: Type): Promise<number | undefined> {
    const app = await start({ outbox, providers: [listener] });
    await sell(app);
    return (await drain(app, { retries: 'now' })).left[0]?.attempts;
  }

  it.each<[string, Setup['outbox'], OnOutboxEventOptions, number]>([
    ['"listeners" provides the default', automatic({ maxAttempts: 1 }), { concurrency: 2 }, 1],
    ['the listener overrides "listeners"', automatic({ maxAttempts: 1 }), { maxAttempts: 2 }, 2],
    ['"destinations" overrides the listener', { ...automatic(), ...entry({ maxAttempts: 3 }) }, { maxAttempts: 2 }, 3],
    [
      'the listener supplies settings that "destinations" omits',
      { ...automatic(), ...entry({ concurrency: 3 }) },
      { maxAttempts: 2 },
      2,
    ],
    ['undefined overrides nothing', routedTo(['mail'], { maxAttempts: undefined }), { maxAttempts: 2 }, 2],
  ])('%s', async (_, outbox, options, attempts) => {
    expect(await attemptsWith(outbox, mailWith(options, {}))).toBe(attempts);
  });

  it('are collected from all methods of the consumer, which may repeat them', async () => {
    const rateLimited = () => ({ rateLimit: { limit: 1000 } });
    const listener = mailWith(rateLimited(), { ...rateLimited(), maxAttempts: 2 }, {});
    expect(await attemptsWith(automatic(), listener)).toBe(2);
  });

  it.each<[object, object | undefined, string]>([
    [{ concurrency: 0 }, undefined, 'Mail.onSold: options.concurrency is 0; it must be'],
    [{ rateLimit: 5 }, undefined, 'Mail.onSold: options.rateLimit is 5. Use the form'],
    [{ backoff: 5 }, undefined, 'Mail.onSold: options.backoff'],
    [{ publishTimeoutMs: 60_000 }, undefined, 'Mail.onSold: options: "publishTimeoutMs" (60000) must be less than'],
    [{ concurrency: 0 }, { maxAttempts: 3 }, 'Mail.onSold: options.concurrency is 0'],
    [{ concurrency: 2 }, { maxAttempts: 0 }, 'destinations.mail.maxAttempts is 0'],
    [{ publishTimeoutMs: 5000 }, { leaseMs: 1000 }, 'Mail.onSold: options and destinations.mail: "publishTimeoutMs"'],
  ])(
    'the error for the listener options %j with the destination entry %j names where the invalid setting is',
    async (options, configured, message) => {
      const outbox = { ...automatic(), ...(configured && entry(configured)) };
      await expect(start({ outbox, providers: [mailWith(options, {})] })).rejects.toThrow(message);
    },
  );
});
