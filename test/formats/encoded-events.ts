import type { EncodedMessage, Transport } from 'nestjs-transactional-outbox';
import { expect, it } from 'vitest';
import { outgoingEvent } from '../core/transport/transport-events.js';

/** The body is not valid UTF-8. */
export const BINARY = { body: Buffer.from([0, 255, 128]), contentType: 'application/avro', headers: { tenant: 'a b' } };

interface EncodingUnderTest {
  /** The header in which the transport adds the event id. */
  readonly idHeader: string;
  /** Changes to `BINARY` that make the message to deliver. */
  readonly valid?: Partial<EncodedMessage>;
  /** Changes to that message, each of which must cause a dead letter. */
  readonly invalid: readonly Partial<EncodedMessage>[];
  /** Prepares an empty destination, and returns a transport to it. */
  open(encode: () => Promise<EncodedMessage>): Transport | Promise<Transport>;
  /** Returns the messages at the destination. May also assert what is specific to the protocol. */
  read(eventId: string): Promise<readonly { body: unknown; headers: unknown }[]>;
}

/** Declares the case that all transports share whose `encode` returns an EncodedMessage. */
export function itSendsTheResultOfEncode({ idHeader, valid, invalid, open, read }: EncodingUnderTest): void {
  it('sends the result of encode with the event id, and dead-letters a result that it cannot send', async () => {
    const message = { ...BINARY, ...valid };
    const variants = [...invalid];
    const event = outgoingEvent();
    const batch = [...invalid.map(() => outgoingEvent()), event];
    const transport = await open(async () => ({ ...message, ...variants.shift() }));
    const outcomes = await transport.publish(batch, new AbortController().signal).finally(() => transport.close?.());
    expect(outcomes.map(({ kind }) => kind)).toEqual([...invalid.map(() => 'dead'), 'delivered']);

    const { id } = event.envelope;
    const received = await read(id);
    expect(received.map(({ body }) => body)).toEqual([message.body]);
    expect(received[0]?.headers).toMatchObject({
      ...message.headers,
      'content-type': message.contentType,
      [idHeader]: id,
    });
  });
}
