import { parseArgs } from 'node:util';
import type { Relay } from 'nestjs-transactional-outbox';
import { TRANSPORTS, type TransportName } from 'sample-support';

export interface Arguments {
  readonly orders: number;
  /** What carries the events from orders to shipping. */
  readonly transport: TransportName;
  /** How events get from the log into the queue. */
  readonly relay: Relay;
  /** Leave out the dual write, which takes ten processes more. */
  readonly deliveryOnly: boolean;
  /** End after the story instead of staying up. */
  readonly once: boolean;
  /** Print the figures as JSON, last of all. */
  readonly json: boolean;
  readonly help: boolean;
}

/** An argument is unknown or has no sense; the message says which. */
export class ArgumentError extends Error {}

const MAX_ORDERS = 1000;
const RELAYS: readonly Relay[] = ['poll', 'wal'];

export const USAGE = `npm run demo [-- options]

  --transport T    one of ${TRANSPORTS.join(', ')} (default http)
  --relay R        poll or wal; wal also switches the relay under load (default poll)
  --orders N       place N orders, 1 to ${MAX_ORDERS} (default 5)
  --delivery-only  skip the dual-write comparison
  --once           exit after the run, with code 0 if all results are as expected
  --json           print the results as JSON on the last line
  --help           print this help

REDIS_URL, RABBITMQ_URL and NATS_URL default to the standard ports on 127.0.0.1.
Without KAFKA_BROKERS, the demo starts Apache Kafka (needs Java 17 and Maven) or else kcat's mock cluster.
Without SQS_ENDPOINT, it starts the fauxqs emulator.

DATABASE_URL=postgres://… uses your server instead of the embedded one. The demo creates temporary databases
there and drops them on exit.
`;

/** @throws ArgumentError */
export function readArguments(given: readonly string[]): Arguments {
  const { transport: name, relay: relayName, orders, 'delivery-only': deliveryOnly, once, json, help } = parse(given);
  const transport = TRANSPORTS.find((one) => one === name);
  if (transport === undefined) {
    throw new ArgumentError(`--transport is "${name}"; it must be one of ${TRANSPORTS.join(', ')}.`);
  }
  const relay = RELAYS.find((one) => one === relayName);
  if (relay === undefined) {
    throw new ArgumentError(`--relay is "${relayName}"; it must be one of ${RELAYS.join(', ')}.`);
  }
  if (!/^\d{1,4}$/.test(orders) || Number(orders) < 1 || Number(orders) > MAX_ORDERS) {
    throw new ArgumentError(`--orders is "${orders}"; it must be a whole number from 1 to ${MAX_ORDERS}.`);
  }
  return { transport, relay, orders: Number(orders), deliveryOnly, once, json, help };
}

function parse(
  given: readonly string[],
): Record<'transport' | 'relay' | 'orders', string> & Record<'delivery-only' | 'once' | 'json' | 'help', boolean> {
  try {
    return parseArgs({
      args: [...given],
      strict: true,
      allowPositionals: false,
      options: {
        transport: { type: 'string', default: 'http' },
        relay: { type: 'string', default: 'poll' },
        orders: { type: 'string', default: '5' },
        'delivery-only': { type: 'boolean', default: false },
        once: { type: 'boolean', default: false },
        json: { type: 'boolean', default: false },
        help: { type: 'boolean', short: 'h', default: false },
      },
    }).values;
  } catch (error) {
    // parseArgs explains well what is wrong, and throws TypeErrors for nothing else.
    if (error instanceof TypeError) throw new ArgumentError(error.message, { cause: error });
    throw error;
  }
}
