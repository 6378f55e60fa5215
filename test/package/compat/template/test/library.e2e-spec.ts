import { setTimeout } from 'node:timers/promises';
import { Controller, type INestApplication, UseGuards } from '@nestjs/common';
import { EventPattern, Transport } from '@nestjs/microservices';
import { HealthCheckService, TerminusModule } from '@nestjs/terminus';
import { Test } from '@nestjs/testing';
import { InboxConsumer, InboxEvent, InboxGuard, InboxModule } from 'nestjs-transactional-outbox';
import { OutboxDashboardModule } from 'nestjs-transactional-outbox/dashboard';
import { InboxHealthIndicator, OutboxHealthIndicator } from 'nestjs-transactional-outbox/health';
import { DataSource } from 'typeorm';
import { AppModule } from '../src/app.module';
import { GreetingSent } from '../src/outbox-example/greeting-sent.event';

const library = require('nestjs-transactional-outbox/package.json');

it.each(Object.keys(library.exports))('Jest loads the entry %s', (subpath) => {
  const values = Object.values(require(library.name + subpath.slice(1)));
  expect(values).not.toEqual([]);
  expect(values).not.toContain(undefined);
});

@Controller()
class BrokerController {
  @EventPattern('greeting.sent')
  @UseGuards(InboxGuard)
  @InboxConsumer('broker')
  async onGreeting(@InboxEvent(GreetingSent) _event: GreetingSent): Promise<void> {
    // No server is started.
  }
}

describe('the application', () => {
  let app: INestApplication;
  const connectRabbitmq = (options: { noAck?: boolean }) =>
    app.connectMicroservice({ transport: Transport.RMQ, options });
  const checkHealth = () =>
    app
      .get(HealthCheckService)
      .check([
        () => app.get(OutboxHealthIndicator).isHealthy('outbox'),
        () => app.get(InboxHealthIndicator).isHealthy('inbox'),
      ]);

  beforeEach(async () => {
    const dashboard = OutboxDashboardModule.forRoot({ path: 'outbox', guards: [{ canActivate: () => true }] });
    const module = await Test.createTestingModule({
      imports: [AppModule, InboxModule.forRoot({}), TerminusModule.forRoot({ logger: false }), dashboard],
      controllers: [BrokerController],
      providers: [InboxHealthIndicator, OutboxHealthIndicator],
    }).compile();
    app = module.createNestApplication();
  });
  afterEach(() => app.close());

  it('delivers an event to its listener, serves the dashboard and is healthy', async () => {
    await app.listen(0, '127.0.0.1');
    const url = await app.getUrl();
    expect((await fetch(`${url}/greetings/ada`, { method: 'POST' })).status).toBe(201);
    while ((await app.get(DataSource).query('select 1 from processed_events')).length === 0) await setTimeout(50);
    expect(await (await fetch(`${url}/outbox`)).text()).toContain('<html');
    expect((await fetch(`${url}/outbox/assets/app.js`)).status).toBe(200);
    expect(await checkHealth()).toMatchObject({
      status: 'ok',
      info: { outbox: { status: 'up' }, inbox: { status: 'up' } },
    });
  });

  it('rejects a broker server that acknowledges before processing', async () => {
    connectRabbitmq({});
    await expect(app.init()).rejects.toThrow('noAck: false');
  });

  it('is unhealthy while a broker server is not subscribed', async () => {
    connectRabbitmq({ noAck: false });
    await app.init();
    await expect(checkHealth()).rejects.toMatchObject({ response: { error: { inbox: { status: 'down' } } } });
  });
});
