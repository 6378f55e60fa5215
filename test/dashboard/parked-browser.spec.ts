import { Controller, Module } from '@nestjs/common';
import { EventPattern, type MicroserviceOptions, Transport } from '@nestjs/microservices';
import { CloudEventDeserializer, Inbox, InboxModule, NonRetryableError } from 'nestjs-transactional-outbox';
import { RabbitmqTransport } from 'nestjs-transactional-outbox/rabbitmq';
import { describe, expect, it, onTestFinished } from 'vitest';
import { rabbitmq } from '../support/brokers.js';
import { mayLackChromium, startChromium } from '../support/chromium.js';
import { step } from '../support/outbox-app.js';
import { ORDERED_QUEUE, openRabbitmqQueue } from '../support/rabbitmq-queue.js';
import { confirm, lookAgain, openPage } from './browser-scene.js';
import { PLATFORMS, startDashboardApp } from './dashboard-app.js';
import { startReverseProxy } from './reverse-proxy.js';

@Controller()
class Stock {
  isBroken = true;
  reserved = 0;

  @EventPattern<string>('order.step')
  @Inbox('stock')
  reserve(): void {
    if (this.isBroken) throw new NonRetryableError('unknown SKU');
    this.reserved += 1;
  }
}

@Module({ controllers: [Stock] })
class StockModule {}

describe.skipIf(mayLackChromium || rabbitmq.mayLack)('a message that a RabbitMQ consumer has parked', () => {
  it.each(PLATFORMS)('is shown and redriven on %s behind a proxy', { timeout: 120_000 }, async (platform) => {
    const queue = await openRabbitmqQueue(ORDERED_QUEUE);
    onTestFinished(() => queue.close());
    const transport = new RabbitmqTransport({ url: rabbitmq.url, exchange: queue.name, format: 'cloudevents' });
    const options = { urls: [rabbitmq.url], queue: queue.name, queueOptions: ORDERED_QUEUE, noAck: false };
    const app = await startDashboardApp({
      platform,
      destinations: { broker: { transport } },
      imports: [InboxModule.forRoot({ allowUnsigned: true, migrate: 'auto' }), StockModule],
      prepare: (nest) =>
        nest.connectMicroservice<MicroserviceOptions>(
          { transport: Transport.RMQ, options: { ...options, deserializer: new CloudEventDeserializer() } },
          { inheritAppConfig: true },
        ),
    });
    onTestFinished(() => app.close());
    await app.app.startAllMicroservices();
    const [proxy, browser] = await Promise.all([startReverseProxy(app.url), startChromium()]);
    onTestFinished(() => browser.close().then(proxy.close));
    const { page, faults } = await openPage(await browser.newPage(), { ...app, url: proxy.url }, { section: 'inbox' });

    const [id = ''] = await app.emit(step('A-1', 4711));
    await app.dispatcher.drain();
    await expect
      .poll(() => app.database.query('select from processed_events_failed where parked_at is not null'))
      .toHaveLength(1);
    await lookAgain(page);
    await page.getByRole('heading', { name: '1 message parked' }).waitFor();
    await page.getByRole('row', { name: id }).getByRole('button', { name: /^Show/ }).click();
    await page.getByRole('button', { name: 'Show payload' }).click();
    await page.getByLabel('Payload', { exact: true }).getByText('4711').waitFor();
    await page.keyboard.press('Escape');

    const stock = app.app.get(Stock);
    stock.isBroken = false;
    await page.getByRole('button', { name: /^Redrive parked message/ }).click();
    await confirm(page, 'Redrive');
    await page.getByText('No message is parked').waitFor();
    await page.getByRole('link', { name: 'Audit log' }).click();
    await page
      .getByRole('row', { name: /inbox-redrive/ })
      .getByText(id)
      .waitFor();
    expect([stock.reserved, faults]).toEqual([1, []]);
  });
});
