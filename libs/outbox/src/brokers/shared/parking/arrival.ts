import { deserialize, serialize } from 'node:v8';

/** What the raw form of a parked message does not tell about its call. Only a message that was verified and read has it. */
export interface Arrival {
  /** Whether the application's global guards and interceptors have run. */
  readonly withGlobals: boolean;
  /** The value of `@Payload()`, which the server's deserializer has built, from `snapshotOf`. */
  readonly data: Buffer | undefined;
  /** Further members of the message in `@Ctx()`, such as Kafka's key. */
  readonly extras?: object | undefined;
}

/** A copy that application code cannot change. Undefined for a value with a function or a proxy, which cannot be cloned. */
export function snapshotOf(value: unknown): Buffer | undefined {
  try {
    return serialize(value);
  } catch {
    return undefined;
  }
}

/** The result is stored: keep the format, which Node promises to read in later versions. */
export function encodeArrival(arrival: Arrival): Buffer {
  return snapshotOf(arrival) ?? serialize({ ...arrival, extras: undefined });
}

/** Reads a snapshot or an arrival. Buffers in the result would share the memory of `bytes`, so it is copied. */
export function restore<T>(bytes: Uint8Array): T {
  return deserialize(Buffer.from(bytes));
}
