import { setTimeout as wait } from 'node:timers/promises';
import type { Relay, RelaySwitchReport } from 'nestjs-transactional-outbox';
import type { Narrator } from '../narrator.js';
import { countAfterwards, figuresOf, type RelayFigures, type SwitchFigures } from '../relay/switch-figures.js';
import { OrdersClient } from '../system/orders-client.js';
import type { SampleSystem } from '../system/sample-system.js';
import { untilDelivered, untilProcessed, untilRead } from '../system/settled.js';

/** The story before came by the WAL; it goes there and back under load. */
const SWITCHES: readonly Relay[] = ['poll', 'wal', 'poll'];
const CUSTOMERS = 3;
/** Between the orders of a customer; enough to have some in every phase, and little enough for any machine. */
const PAUSE_MS = 20;

/** Lets a dispatcher make the slot and go: from then on the server keeps what is committed, until somebody reads it. */
export async function beginReading(system: SampleSystem, narrator: Narrator): Promise<void> {
  const dispatcher = await system.startDispatcher();
  await untilRead(system.ordersDatabase);
  await dispatcher.stop();
  narrator.say('relay        wal: the replication slot is ready; the next dispatcher will read from it');
}

/** The relay is switched while customers place and pay orders. */
export async function tellSwitches(system: SampleSystem, narrator: Narrator): Promise<RelayFigures> {
  narrator.chapter('The relay is switched while orders are placed: to poll, to wal, and back to poll.');
  const load = placeOrders(system);
  const switches = await switchAll(system).finally(() => load.stop());
  const orders = await load.placed;
  await untilDelivered(system.ordersDatabase);
  await untilProcessed(system.ordersDatabase, system.shippingDatabase);
  const figures = { orders, switches, ...(await countAfterwards(system)) };
  const { atTheEnd } = figures;
  narrator.table(
    ['switch', 'emits blocked', 'committed', '= delivered', '+ pending', '+ dead'],
    [
      ...switches.map((one) => [`${one.from} to ${one.to}`, `${one.pausedMs} ms`, ...cellsOf(one)]),
      ['at the end', '', ...cellsOf(atTheEnd)],
    ],
  );
  narrator.say(`orders placed and paid meanwhile: ${orders}`);
  narrator.say(`lost: ${figures.lost}; out of order: ${figures.outOfOrder}; shipped twice: ${figures.doubleShipments}`);
  return figures;
}

function cellsOf({ committed, delivered, pending, dead }: RelayFigures['atTheEnd']): number[] {
  return [committed, delivered, pending, dead];
}

async function switchAll(system: SampleSystem): Promise<SwitchFigures[]> {
  const operator = await system.startRelaySwitches(SWITCHES);
  await operator.endedAs({ code: 0 });
  const reports = operator.linesLike(/^report (.+)$/);
  return reports.map(([, report = '']) => figuresOf(JSON.parse(report) as RelaySwitchReport)); // written by our own program
}

/** Several customers, each of whom places an order and pays it, until they are told to stop. */
function placeOrders({ ordersUrl }: SampleSystem): { readonly placed: Promise<number>; stop(): void } {
  const client = new OrdersClient(ordersUrl);
  let isStopped = false;
  const buy = async (): Promise<number> => {
    let count = 0;
    while (!isStopped) {
      await client.pay(await client.place(count));
      count += 1;
      await wait(PAUSE_MS);
    }
    return count;
  };
  const placed = Promise.all(Array.from({ length: CUSTOMERS }, buy)).then((counts) =>
    counts.reduce((sum, count) => sum + count, 0),
  );
  placed.catch(() => undefined); // told to whoever waits for it, which may be later
  return {
    placed,
    stop() {
      isStopped = true;
    },
  };
}
