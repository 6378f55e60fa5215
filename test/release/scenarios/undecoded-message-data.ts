import { Controller } from '@nestjs/common';
import { EventPattern, Payload } from '@nestjs/microservices';
import { Inbox, ParkedMessageService } from 'nestjs-transactional-outbox';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { OrderNoted } from '../../support/outbox-app.js';
import type { OutboxQueue } from '../../support/outbox-queue.js';
import { CHANGE, type ReleasedDatabase, useUpgraded } from '../released-files.js';

const TYPE = 'document.scanned';
const PAYLOAD = { text: 'Größe 😀 '.repeat(200) };
const NOT_JSON = Buffer.alloc(2048, Buffer.from([0, 255]));

@Controller()
class Documents {
  readonly calls: [consumer: string, payload: unknown][] = [];

  @EventPattern(TYPE)
  @Inbox('ocr', { events: [TYPE] })
  recognize(@Payload() payload: unknown) {
    this.calls.push(['ocr', payload]);
  }

  @EventPattern(TYPE)
  @Inbox('preview', { events: [TYPE] })
  render(@Payload() payload: unknown) {
    this.calls.push(['preview', payload]);
  }
}

/** Tests the data of 0.8.0/write-database.mjs. */
export function testUndecodedMessageData(released: ReleasedDatabase): void {
  let app: OutboxQueue;
  let parked: ParkedMessageService;
  const start = useUpgraded(released);
  beforeEach(async () => {
    app = await start(
      {
        destinations: { memory: { transport: new MemoryTransport() } },
        routes: [{ events: [OrderNoted], to: ['memory'] }],
      },
      [{ module: class DocumentsModule {}, controllers: [Documents] }],
    );
    parked = app.module.get(ParkedMessageService);
  });
  afterEach(() => app.close());

  it.each(['ocr', 'preview'])('are listed for the consumer %s, with their reasons and bodies', async (consumer) => {
    const messages = await parked.list({ consumer });
    const error = expect.stringContaining('"maxMessageSize" is 1024');
    expect(messages).toMatchObject([
      { messageId: 'with-headers', eventType: TYPE, error, body: Buffer.from(JSON.stringify(PAYLOAD)) },
      { messageId: expect.stringMatching(/^sha256:/), eventType: undefined, error },
      { messageId: 'not-json', eventType: TYPE, error, body: NOT_JSON },
    ]);
  });

  it('reach only the redriven consumer, with their whole payloads and their own ids', async () => {
    await parked.redrive({ consumer: 'ocr' }, CHANGE);
    expect(app.module.get(Documents).calls).toEqual([
      ['ocr', PAYLOAD],
      ['ocr', PAYLOAD],
    ]);
    const records = await app.database.query(
      `select event_id from processed_events where consumer_name = 'ocr' order by 1`,
    );
    expect(records).toEqual([{ event_id: 'with-headers' }, { event_id: 'without-headers' }]);
    expect(await parked.list({ consumer: 'preview' })).toHaveLength(3);
  });

  it('stay parked with the same body if a redrive cannot decode it', async () => {
    await parked.redrive({ consumer: 'ocr' }, CHANGE);
    expect(await parked.list({ consumer: 'ocr' })).toMatchObject([
      { messageId: 'not-json', body: NOT_JSON, error: expect.stringContaining('UTF-8') },
    ]);
  });
}
