import { NestFactory } from '@nestjs/core';
import { type Relay, RelayService } from 'nestjs-transactional-outbox';
import { appModule, Environment, outboxOptions } from 'orders-extended';
import { quietUntilStarted, readEnvironment } from 'sample-support';

// Program: changes how events get from the log into the queue to each of RELAYS in turn, as `outbox relay switch` does, and
// prints the report of each change on a line.

const environment = readEnvironment(Environment, process.env);
const app = await NestFactory.createApplicationContext(
  await appModule(environment, await outboxOptions(environment)),
  quietUntilStarted,
);
const relays = (process.env.RELAYS ?? '').split(',') as Relay[]; // written by the demo
for (const relay of relays) {
  const report = await app.get(RelayService).switchTo(
    relay,
    { by: 'the demo', reason: 'to show it under load' },
    // Patient, because the demo is shown on machines that have other things to do.
    { catchUpMs: 30_000, lockTimeoutMs: 10_000 },
  );
  process.stdout.write(`report ${JSON.stringify(report)}\n`);
}
await app.close();
process.stdout.write('all switched\n');
