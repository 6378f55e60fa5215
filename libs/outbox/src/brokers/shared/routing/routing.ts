/** The pattern for messages that no other pattern selects. */
export const UNREADABLE = 'unreadable';

/** What the patterns of one server mean. A "place" is a stream, subject, queue or topic, as opposed to an event type. */
export interface Routing {
  /** Whether the pattern selects a place that the server reads. Undefined if that cannot be known. Never rejects. */
  isPlace(pattern: unknown): Promise<boolean | undefined>;
  /** For a pattern that selects a place: whether the server reads no other. Never rejects. */
  isOnlyPlace?(pattern: string): Promise<boolean>;
  /** Whether `pattern` has wildcards, and the server prefers `other` for some of the names that they match. */
  yieldsTo(pattern: unknown, other: string): boolean;
}

/** What the inbox provides to one of the library's servers. */
export interface Supervisor {
  /** Whether all handlers of this pattern get its messages from Nest's NATS server instead. */
  isLeftToNest(pattern: string): boolean;
  /** Takes a message through the handlers of several patterns, or parks it. Returns undefined if it is not for the inbox. */
  receive(patterns: readonly string[], data: unknown, context: object): unknown;
  /** Call it before the handlers of a message run: these patterns match its place too, but their handlers do not get it. */
  noteBypassed(patterns: readonly string[], context: object): void;
  noteSkip(type: string, source: string): void;
  /** Call it when the server knows its places, before it receives. @throws ConfigurationError if a handler would miss events. */
  verifyPatterns(): Promise<void>;
}

/**
 * Joins the handlers of several patterns, so that a method with more than one of them is called once. Nest creates a
 * function for each pattern of a method, and passes the same `extras` with each.
 */
export function joinHandlers<Handler extends { readonly extras: unknown }>(
  byPattern: readonly (readonly Handler[])[],
): Handler[] {
  const joined: Handler[] = [];
  for (const handlers of byPattern) {
    const earlier = new Set(joined.map(({ extras }) => extras));
    joined.push(...handlers.filter(({ extras }) => extras === undefined || !earlier.has(extras)));
  }
  return joined;
}
