// An application with `relay: 'wal-only'`, run with the library of a release. Arguments: the library's file, the
// database's URL, and `reader` or `emitter`. A request for /<aggregate>/<step> emits an ordered event.
import 'reflect-metadata';
import { createServer } from 'node:http';
import { NestFactory } from '@nestjs/core';
import { TypeOrmModule } from '@nestjs/typeorm';

const [library, url, role] = process.argv.slice(2);
const { AggregateId, OutboxEvent, OutboxModule, OutboxService } = await import(library);

class Step {}
AggregateId()(Step.prototype, 'orderId');
OutboxEvent('order.step', { aggregate: 'order', ordered: true })(Step);

const transport = {
  capabilities: { batch: false, keepsOrderPerKey: true, deduplicates: false },
  publish: () => Promise.reject(new Error('this process does not dispatch')),
};
const app = await NestFactory.createApplicationContext({
  module: class {},
  imports: [
    TypeOrmModule.forRoot({ type: 'postgres', url }),
    OutboxModule.forRoot({
      destinations: { memory: { transport } },
      routes: [{ events: [Step], to: ['memory'] }],
      ...(role === 'reader'
        ? { relay: 'wal-only', dispatcher: { schedule: false } }
        : { dispatcher: { enabled: false } }),
    }),
  ],
});
app.enableShutdownHooks();

const outbox = app.get(OutboxService);
const server = createServer(async (request, response) => {
  const [, orderId, step] = request.url.split('/');
  await outbox.transaction(() => outbox.emit(Object.assign(new Step(), { orderId, step: Number(step) })));
  response.end();
});
server.listen(0, '127.0.0.1', () => process.stdout.write(`http://127.0.0.1:${server.address().port}\n`));
