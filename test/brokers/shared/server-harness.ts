import { expect, onTestFinished } from 'vitest';
import type { MessageContext } from '../../../libs/outbox/src/brokers/shared/message-server/message-context.js';
import type { MessageServer } from '../../../libs/outbox/src/brokers/shared/message-server/message-server.js';
import type { Transport } from '../../../libs/outbox/src/core/transport/transport.js';
import { outgoingEvent, publishOne } from '../../core/transport/transport-events.js';

export const PATIENT = { timeout: 25_000 };
export const SQS_ACCOUNT = { region: 'eu-central-1', credentials: { accessKeyId: 'test', secretAccessKey: 'test' } };

export type Work = (payload: unknown, context: MessageContext) => unknown;

/** Runs a server until the test ends. Returns the growing list of the payloads that its handler was called with. */
export async function consume(server: MessageServer, work?: Work, pattern = 'order.placed'): Promise<unknown[]> {
  const payloads: unknown[] = [];
  const handler = async (payload: unknown, context: MessageContext): Promise<void> => {
    payloads.push(payload);
    await work?.(payload, context);
  };
  server.addHandler(pattern, handler, true);
  onTestFinished(() => server.close());
  await new Promise<void>((resolve, reject) => {
    void server.listen((error?: unknown) => (error === undefined ? resolve() : reject(error)));
  });
  return payloads;
}

/** Publishes one event for each payload, in order. */
export async function publishAll(
  transport: Transport,
  payloads: readonly unknown[],
  envelope: Parameters<typeof outgoingEvent>[0] = {},
): Promise<void> {
  for (const payload of payloads) {
    expect(await publishOne(transport, outgoingEvent({ ...envelope, payload }))).toEqual({ kind: 'delivered' });
  }
}

export function closedAfterTest<T extends { close?(): Promise<void> }>(resource: T): T {
  onTestFinished(() => resource.close?.());
  return resource;
}
