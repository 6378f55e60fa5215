import type { NestHandler } from '../nest-servers/message-handler-group.js';
import { joinHandlers, UNREADABLE } from '../routing/routing.js';

interface Entry {
  readonly call: NestHandler;
  readonly extras: unknown;
}

/**
 * The handlers that share a message when no exact pattern selects it: those with wildcards, and those of `unreadable`.
 * They are called one by one instead of through Nest's chains, because one method can be in several chains.
 */
export class WildcardHandlers {
  private readonly byPattern = new Map<string, readonly Entry[]>();

  /** As in Nest, an event handler joins the earlier handlers of its pattern, and a request handler replaces them. */
  add(pattern: string, entry: Entry, isEventHandler: boolean): void {
    const earlier = isEventHandler ? (this.byPattern.get(pattern) ?? []) : [];
    this.byPattern.set(pattern, [...earlier, entry]);
  }

  /** Empty if no pattern has a wildcard. `unreadable` is then a pattern like any other. */
  get patterns(): string[] {
    const patterns = [...this.byPattern.keys()];
    return patterns.some((pattern) => pattern !== UNREADABLE) ? patterns : [];
  }

  unchained(patterns: readonly string[]): NestHandler[] {
    const calls = joinHandlers(patterns.map((pattern) => this.byPattern.get(pattern) ?? [])).map(({ call }) => call);
    for (const call of calls) call.next = undefined;
    return calls;
  }
}
