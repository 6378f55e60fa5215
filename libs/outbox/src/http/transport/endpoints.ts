import { createHash } from 'node:crypto';
import type { EventEnvelope } from '../../core/event/envelope.js';
import type { Endpoint, OutgoingEvent } from '../../core/transport/transport.js';
import { parseTarget, TargetRefusedError } from './address-policy.js';
import type { ResolvedHttpOptions } from './http-transport-options.js';

const DIGEST_LENGTH = 12;
/** The host of a labelled event whose URL is invalid or cannot be loaded. Its outcome still gets the label. */
const NO_HOST = '(none)';

export type Target = URL | TargetRefusedError;

/** Resolves the `url` function once per attempt: `locate()` and the request share the result. */
export class Endpoints {
  private readonly located = new WeakMap<EventEnvelope, Promise<Target>>();

  constructor(
    private readonly url: (event: OutgoingEvent) => string | Promise<string>,
    private readonly options: Pick<ResolvedHttpOptions, 'endpoint' | 'addressPolicy' | 'connections'>,
  ) {}

  /** @throws what a function from the options throws. */
  async locate(event: OutgoingEvent): Promise<Endpoint | undefined> {
    const labelling = this.labelOf(event);
    const resolving = labelling.then(() => this.resolve(event));
    this.located.set(event.envelope, resolving);
    const target = await resolving.catch(() => undefined); // The publish reports the error.
    const label = await labelling;
    const maxCallsToHost = this.options.connections;
    if (target instanceof URL) return { label: label ?? defaultLabel(target), host: target.origin, maxCallsToHost };
    return label === undefined ? undefined : { label, host: NO_HOST, maxCallsToHost };
  }

  /** Whether the dispatcher asked for the endpoint of this attempt. A transport that wraps this one may not pass that on. */
  isLocated({ envelope }: OutgoingEvent): boolean {
    return this.located.has(envelope);
  }

  /** @throws what a function from the options throws. */
  targetOf(event: OutgoingEvent): Promise<Target> {
    const resolving = this.located.get(event.envelope) ?? this.resolve(event);
    this.located.delete(event.envelope);
    return resolving;
  }

  private async labelOf(event: OutgoingEvent): Promise<string | undefined> {
    return String((await this.options.endpoint?.(event)) ?? '') || undefined;
  }

  private async resolve(event: OutgoingEvent): Promise<Target> {
    try {
      return parseTarget(await this.url(event), this.options.addressPolicy);
    } catch (error) {
      if (error instanceof TargetRefusedError) return error;
      throw error;
    }
  }
}

/** Paths and queries carry tokens, so only a digest of them is shown. */
function defaultLabel({ origin, pathname, search }: URL): string {
  const digest = createHash('sha256').update(`${origin}${pathname}${search}`).digest('hex');
  return `${origin}#${digest.slice(0, DIGEST_LENGTH)}`;
}
