import 'reflect-metadata';
import { Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { TypeOrmModule } from '@nestjs/typeorm';
import {
  OutboxModule,
  type OutgoingEvent,
  type PublishOutcome,
  type Relay,
  type Transport,
} from 'nestjs-transactional-outbox';
import { documentedTransport } from './documented-setup.js';
import { QUICK_RECOVERY } from './quick-recovery.js';

// Dispatches what the queue of DATABASE holds for the destination `memory` as PAGE says. When DIES_AFTER events were
// acknowledged, it kills itself, before it has written down the outcomes of the last batch. RELAY says how the queue is filled.

const { DATABASE, DIES_AFTER, RELAY } = process.env;
const documented = await documentedTransport();

class MortalTransport implements Transport {
  private readonly transport = documented;
  readonly capabilities = this.transport.capabilities;
  private acknowledged = 0;

  async connect(): Promise<void> {
    await this.transport.connect?.();
  }

  async publish(batch: readonly OutgoingEvent[], signal: AbortSignal): Promise<readonly PublishOutcome[]> {
    const outcomes = await this.transport.publish(batch, signal);
    this.acknowledged += outcomes.filter(({ kind }) => kind === 'delivered').length;
    if (DIES_AFTER !== undefined && this.acknowledged >= Number(DIES_AFTER)) process.kill(process.pid, 'SIGKILL');
    return outcomes;
  }

  async close(): Promise<void> {
    await this.transport.close?.();
  }
}

@Module({
  imports: [
    TypeOrmModule.forRoot({ type: 'postgres', url: DATABASE, retryAttempts: 0, applicationName: 'dispatcher' }),
    OutboxModule.forRoot({
      destinations: { memory: { transport: new MortalTransport(), ...QUICK_RECOVERY } },
      routes: [{ events: ['order.step'], to: ['memory'] }],
      relay: RELAY as Relay, // written by the test
      dispatcher: { pollIntervalMs: 200 },
    }),
  ],
})
class DispatcherModule {}

const app = await NestFactory.createApplicationContext(DispatcherModule, { logger: ['error', 'warn'] });
app.enableShutdownHooks();
process.stdout.write('ready\n');
