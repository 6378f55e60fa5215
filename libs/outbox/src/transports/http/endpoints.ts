import { createHash } from 'node:crypto';
import type { EventEnvelope } from '../../event/index.js';
import type { Endpoint, OutgoingEvent } from '../transport.js';
import type { ResolvedHttpOptions } from './http-transport-options.js';
import { parseTarget, TargetRefusedError } from './target.js';

const DIGEST_LENGTH = 12;

export type Target = URL | TargetRefusedError;

/** Resolves the `url` function once per attempt: for the dispatcher's question about the endpoint, and for the request. */
export class Endpoints {
  private readonly located = new WeakMap<EventEnvelope, Promise<{ target: Target; label: string | undefined }>>();

  constructor(
    private readonly url: (event: OutgoingEvent) => string | Promise<string>,
    private readonly options: Pick<ResolvedHttpOptions, 'endpoint' | 'addressPolicy' | 'connections'>,
  ) {}

  /** @throws what a function from the options throws. */
  async locate(event: OutgoingEvent): Promise<Endpoint | undefined> {
    const locating = this.resolve(event);
    this.located.set(event.envelope, locating);
    const { target, label } = await locating;
    if (target instanceof TargetRefusedError) return undefined;
    return { label: label ?? defaultLabel(target), host: target.origin, maxCallsToHost: this.options.connections };
  }

  /** Whether the dispatcher asked for the endpoint of this attempt. A transport that wraps this one may not pass that on. */
  isLocated({ envelope }: OutgoingEvent): boolean {
    return this.located.has(envelope);
  }

  /** @throws what a function from the options throws. */
  async targetOf(event: OutgoingEvent): Promise<Target> {
    const locating = this.located.get(event.envelope) ?? this.resolve(event);
    this.located.delete(event.envelope);
    return (await locating).target;
  }

  private async resolve(event: OutgoingEvent): Promise<{ target: Target; label: string | undefined }> {
    const text = await this.url(event);
    const label = String((await this.options.endpoint?.(event)) ?? '') || undefined;
    try {
      return { target: parseTarget(text, this.options.addressPolicy), label };
    } catch (error) {
      if (error instanceof TargetRefusedError) return { target: error, label };
      throw error;
    }
  }
}

/** Paths and queries carry tokens, so only a digest of them is shown. */
function defaultLabel({ origin, pathname, search }: URL): string {
  const digest = createHash('sha256').update(`${origin}${pathname}${search}`).digest('hex');
  return `${origin}#${digest.slice(0, DIGEST_LENGTH)}`;
}
