import 'reflect-metadata';
import { Socket } from 'node:net';
import { setTimeout as wait } from 'node:timers/promises';
import { Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { ExpressAdapter } from '@nestjs/platform-express';
import { TypeOrmModule } from '@nestjs/typeorm';
import {
  type DeliveryReport,
  enableInboxRoutes,
  InboxModule,
  OutboxModule,
  OutboxService,
} from 'nestjs-transactional-outbox';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import { DataSource } from 'typeorm';
import { type EventPath, PATHS, type PathName, QUICK_RETRIES, SECRET } from './memory-paths.js';
import { measureHoldings } from './memory-probe.js';
import { createSteps, finishStep, OrderStep, unfinished } from './memory-work.js';

// Runs the path that its argument names on DATABASE. For each number from its parent, it sends that many events through
// faults, and responds with what the process then holds.

const { DATABASE = '', URL: url = '' } = process.env;

const sockets = new Set<Socket>();
const { connect } = Socket.prototype;
// Node 20 has no diagnostics channel that reports every client socket.
Socket.prototype.connect = function (this: Socket, ...args: unknown[]): Socket {
  sockets.add(this);
  return Reflect.apply(connect, this, args);
};

/** A listener could not do this, because the NATS client removes all listeners from its socket. */
function forgetDestroyedSockets(): void {
  for (const socket of sockets) if (socket.destroyed) sockets.delete(socket);
}

const path: EventPath = await PATHS[process.argv[2] as PathName](); // written by the test
const { transport, idleTransport, imports = [], controllers, providers } = path;
let failures = 0;
const countFailure = (): void => {
  failures += 1;
};

function finishOutside({ destination, envelope }: DeliveryReport): void {
  if (destination !== path.lastDestination) return;
  // The payload of a webhook message wraps the data.
  const [, stepId = ''] = /stepId\W+([\w-]+)/.exec(JSON.stringify(envelope?.payload)) ?? [];
  finishStep(stepId);
}

@Module({
  imports: [
    // A pool whose connections never expire has the same size at each measurement.
    TypeOrmModule.forRoot({ type: 'postgres', url: DATABASE, poolSize: 6, extra: { idleTimeoutMillis: 0 } }),
    InboxModule.forRoot({
      secret: path.httpAdapter && SECRET,
      redeliveryBaseMs: 10,
      redeliveryCapMs: 100,
      retryAfterSeconds: 1,
    }),
    OutboxModule.forRoot({
      destinations: {
        ...(transport && { shipping: { transport, ...QUICK_RETRIES, concurrency: 8 } }),
        ...(idleTransport && { idle: { transport: idleTransport, ...QUICK_RETRIES } }),
      },
      routes: [
        ...(transport ? [{ events: [OrderStep], to: ['shipping'] }] : []),
        ...(idleTransport ? [{ events: [OrderStep], to: ['idle'], when: () => false }] : []),
      ],
      listeners: { transport: new InProcessTransport(), ...QUICK_RETRIES },
      dispatcher: { pollIntervalMs: 100 },
      hooks: {
        onDelivered: finishOutside,
        onDeadLettered: finishOutside,
        onFailed: countFailure,
        onCircuitOpened: countFailure,
      },
    }),
    ...imports,
  ],
  controllers,
  providers,
})
class AppModule {}

const app = await NestFactory.create(AppModule, path.httpAdapter ?? new ExpressAdapter(), {
  logger: ['error', 'warn'],
});
if (path.server) app.connectMicroservice(path.server);
if (path.httpAdapter) enableInboxRoutes(app);
await app.init();
await app.startAllMicroservices();
if (path.httpAdapter) await app.listen(Number(new URL(url).port), '127.0.0.1');
await path.prepare?.(app);
const outbox = app.get(OutboxService);

/** Whether every delivery has succeeded or is a dead letter. */
async function isQueueIdle(): Promise<boolean> {
  const waiting = await app.get(DataSource).query('select from outbox_delivery where status = 0 limit 1');
  return waiting.length === 0;
}

async function until(condition: () => boolean | Promise<boolean>): Promise<void> {
  while (!(await condition())) await wait(20);
}

async function reset(chosen: readonly Socket[]): Promise<void> {
  for (const socket of chosen) socket.destroy(Object.assign(new Error('read ECONNRESET'), { code: 'ECONNRESET' }));
  await until(() => chosen.every(({ closed }) => closed));
}

/** Ends the connections to the database. Silences all others until a publish has failed, and then ends those too. */
async function sendThroughFaults(count: number): Promise<void> {
  const databasePort = Number(new URL(DATABASE).port || 5432);
  const connected = [...sockets].filter(({ destroyed, remotePort }) => !destroyed && remotePort !== undefined);
  const silenced = connected.filter(({ remotePort }) => remotePort !== databasePort);
  await reset(connected.filter(({ remotePort }) => remotePort === databasePort));
  for (const socket of silenced) socket.cork();
  const earlierFailures = failures;
  await outbox.transaction(() => outbox.emit(createSteps(count)));
  await until(async () => failures > earlierFailures || (await isQueueIdle()));
  await reset(silenced);
  await until(async () => unfinished.size === 0 && (await isQueueIdle()));
}

process.on('disconnect', () => process.exit());
process.on('message', async (count: number) => {
  await sendThroughFaults(count / 2);
  await sendThroughFaults(count / 2);
  forgetDestroyedSockets();
  process.send?.(await measureHoldings());
});
process.send?.('ready');
