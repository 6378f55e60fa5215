import { NestFactory } from '@nestjs/core';
import { appModule, Environment, outboxOptions } from 'orders-extended';
import { readEnvironment } from 'sample-support';
import { DeadlyTransport } from './deadly-transport.js';

// Program: the dispatcher of the orders application, with a transport to `shipping` that dies at the worst moment.

const environment = readEnvironment(Environment, process.env);
const { destinations, routes, dispatcher, relay } = await outboxOptions(environment);

// Its successor has to wait for the lease to end; the default of 30 s is a long time to watch.
const shortLease = { leaseMs: 4000, publishTimeoutMs: 3500 };
const shipping = {
  transport: new DeadlyTransport(destinations.shipping.transport, Number(process.env.DIES_AFTER)),
  ...shortLease,
  // All orders are claimed at once, and all those that are let through are on their way.
  batchesInFlight: 16,
};
// As a listener, inventory would run here too, and its events would also arrive twice.
const inventory = { transport: new DeadlyTransport(destinations.inventory.transport, 0), ...shortLease };

await NestFactory.createApplicationContext(
  await appModule(environment, {
    listeners: shortLease,
    destinations: { shipping, ...(environment.TRANSPORT === 'in-process' && { inventory }) },
    routes: routes.filter(({ to }) => to.includes('shipping')),
    dispatcher,
    relay,
  }),
);
