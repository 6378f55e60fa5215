import { deserialize, serialize } from 'node:v8';

/** What the raw form of a parked message does not tell about its call. Only a message that was verified and read has it. */
export interface Arrival {
  /** Whether the application's global guards and interceptors have run. */
  readonly withGlobals: boolean;
  /** The value of `@Payload()`, which the server's deserializer has built. Absent if the handler may have changed it. */
  readonly data?: unknown;
  /** Further members of the message in `@Ctx()`, such as Kafka's key. */
  readonly extras?: object | undefined;
}

/** It is stored: keep the format, which Node promises to read in later versions. */
export function encodeArrival(arrival: Arrival): Buffer {
  try {
    return serialize(arrival);
  } catch {
    // A value with a function or a proxy cannot be cloned. The handler then gets the event's payload.
    return serialize({ withGlobals: arrival.withGlobals });
  }
}

export function decodeArrival(bytes: Uint8Array): Arrival {
  return deserialize(Buffer.from(bytes));
}
