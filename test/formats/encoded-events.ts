import type { EncodedMessage, Transport } from 'nestjs-transactional-outbox';
import { expect } from 'vitest';
import { outgoingEvent } from '../core/transport/transport-events.js';

/** The body is not valid UTF-8. */
export const BINARY = { body: Buffer.from([0, 255, 128]), contentType: 'application/avro', headers: { tenant: 'a b' } };

/** Publishes a message along with variants that must become dead letters, and returns its event id. */
export async function publishEncoded(
  open: (encode: () => Promise<EncodedMessage>) => Transport,
  invalid: readonly Partial<EncodedMessage>[],
  message: EncodedMessage = BINARY,
): Promise<string | undefined> {
  const variants = [...invalid, {}];
  const batch = variants.map(() => outgoingEvent());
  const transport = open(async () => ({ ...message, ...variants.shift() }));
  const outcomes = await transport.publish(batch, new AbortController().signal).finally(() => transport.close?.());
  expect(outcomes.map(({ kind }) => kind)).toEqual([...invalid.map(() => 'dead'), 'delivered']);
  return batch.at(-1)?.envelope.id;
}
