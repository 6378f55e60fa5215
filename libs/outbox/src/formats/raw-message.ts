/** A message as it was received, kept for inspection and redrive. */
export interface RawMessage {
  /** Its human-readable origin: the queue, or the topic, partition and offset. */
  readonly source: string;
  readonly contentType: string;
  /** The message headers, as strings. */
  readonly headers: Readonly<Record<string, string>>;
  readonly body: Buffer;
}
