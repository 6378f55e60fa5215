// Replacements for the internals that shared test helpers import. Without them, every test of those helpers would be excluded.
import { randomUUID } from 'node:crypto';
import type { OutgoingEvent } from 'nestjs-transactional-outbox';
import { onlyWith } from './internal-use.js';

/** Written beside the packed command line when the library is installed. This file then runs in `libs/outbox/src`. */
const PACKED_PROGRAM = '../dist/cli/run-program.js';

/** Runs the packed command line in this process. Version 0.2.0 called the terminal's `log` method `say`. */
export async function runProgram(args: readonly string[], terminal: { readonly say?: unknown }): Promise<number> {
  const packed = await import(new URL(PACKED_PROGRAM, import.meta.url).href);
  return packed.runProgram(args, { log: terminal.say, ...terminal });
}

/** Test data for transports. */
export function sampleEvent(
  envelope: Partial<OutgoingEvent['envelope']> = {},
  more: Partial<OutgoingEvent> = {},
): OutgoingEvent {
  return {
    destination: 'contract',
    attempt: 1,
    redrives: 0,
    ...more,
    envelope: {
      id: randomUUID(),
      type: 'order.placed',
      aggregateType: 'order',
      aggregateId: randomUUID(),
      payload: { amountCents: 4200 },
      headers: {},
      version: 1,
      sequence: undefined,
      createdAt: new Date(1_741_064_767_089),
      ...envelope,
    },
  };
}

// The queue helper opens, prepares and closes a store for every test, although many use only the application.
const nothing = async (): Promise<void> => undefined;

export const resolveTables = (): object => ({});
export const outboxNames = (): object => ({});

export function DispatcherPool(): object {
  return onlyWith('DispatcherPool', { close: nothing });
}

export function PostgresDeliveryStore(): object {
  return onlyWith('PostgresDeliveryStore', { prepare: nothing });
}

export function PostgresReceiverStore(): object {
  return onlyWith('PostgresReceiverStore', {});
}
