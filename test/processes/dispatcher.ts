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
import { HttpTransport } from 'nestjs-transactional-outbox/http';

// Dispatches what the queue of DATABASE holds for the destination `memory` to RECEIVER, and says on standard output what
// it does: `ready`, `publishing <id>`, `published <id>`, `pausing`, `closing`. Before the publish that PAUSE_BEFORE or
// DIE_BEFORE counts (from 1) it hangs, or kills itself, as it does for the event id POISON. It reads the
// WAL when RELAY says so, under a lease of RELAY_LEASE_MS.

const number = (name: string, fallback: number): number => Number(process.env[name] ?? fallback);
const say = (line: string): void => void process.stdout.write(`${line}\n`);

process.on('uncaughtExceptionMonitor', (error, origin) => say(`${origin} ${String(error)}`));

/** The outcomes of a whole claim are then written together, as with a broker. */
const TAKES_BATCHES = process.env.TAKES_BATCHES === 'true';

class TellingTransport implements Transport {
  private readonly http = new HttpTransport({ url: process.env.RECEIVER ?? '', requireInbox: false });
  readonly capabilities = { batch: TAKES_BATCHES, keepsOrderPerKey: TAKES_BATCHES, deduplicates: false };
  private started = 0;

  async publish(batch: readonly OutgoingEvent[], signal: AbortSignal): Promise<readonly PublishOutcome[]> {
    const outcomes: PublishOutcome[] = [];
    for (const event of batch) {
      if (outcomes.some(({ kind }) => kind !== 'delivered')) outcomes.push({ kind: 'held' });
      else outcomes.push(...(await this.send([event], signal)));
    }
    return outcomes;
  }

  private async send(batch: readonly OutgoingEvent[], signal: AbortSignal): Promise<readonly PublishOutcome[]> {
    this.started += 1;
    if (this.started === number('DIE_BEFORE', 0)) process.kill(process.pid, 'SIGKILL');
    if (batch.some(({ envelope }) => envelope.id === process.env.POISON)) process.kill(process.pid, 'SIGKILL');
    if (this.started === number('PAUSE_BEFORE', 0)) {
      say('pausing');
      return new Promise(() => undefined);
    }
    for (const { envelope } of batch) say(`publishing ${envelope.id}`);
    const outcomes = await this.http.publish(batch, signal);
    for (const [index, { envelope }] of batch.entries())
      if (outcomes[index]?.kind === 'delivered') say(`published ${envelope.id}`);
    return outcomes;
  }

  close(): Promise<void> {
    return this.http.close();
  }
}

@Module({
  imports: [
    TypeOrmModule.forRoot({
      type: 'postgres',
      url: process.env.DATABASE,
      retryAttempts: 0,
      applicationName: 'dispatcher',
    }),
    OutboxModule.forRoot({
      destinations: {
        memory: {
          transport: new TellingTransport(),
          leaseMs: number('LEASE_MS', 1000),
          publishTimeoutMs: number('LEASE_MS', 1000) - 1,
          maxAttempts: number('MAX_ATTEMPTS', 12),
          batchSize: number('BATCH_SIZE', 100),
          concurrency: number('CONCURRENCY', 1),
          batchesInFlight: number('BATCHES_IN_FLIGHT', 1),
        },
      },
      routes: [{ events: ['order.noted', 'order.step', 'order.skippable'], to: ['memory'] }],
      relay: process.env.RELAY as Relay | undefined, // written by the test
      wal: { leaseMs: number('RELAY_LEASE_MS', 3000) },
      dispatcher: { pollIntervalMs: 50, poolSize: number('POOL_SIZE', 3), shutdownGraceMs: number('GRACE_MS', 5000) },
    }),
  ],
})
class DispatcherModule {}

const app = await NestFactory.createApplicationContext(DispatcherModule);
app.enableShutdownHooks();
// Nest's listener has stopped the claims by then. A module's own hook would run only after the last publish.
process.once('SIGTERM', () => setImmediate(say, 'closing'));
say('ready');
