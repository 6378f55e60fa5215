import type { EventEnvelope } from '../event/envelope.js';
import { ConfigurationError } from '../support/errors.js';
import { optionalFunction } from './option-checks.js';

/** One attempt to deliver an event to a destination. */
export interface DeliveryReport {
  /** The name of the destination. */
  readonly destination: string;
  /** The id of the event. */
  readonly eventId: string;
  /** Undefined if the event could not be read, or if it stopped the process that published it. */
  readonly envelope: EventEnvelope | undefined;
  /** The number of the attempt, from 1. */
  readonly attempt: number;
  /** The label of the endpoint, if the transport has several. */
  readonly endpoint?: string;
}

/** The circuit breaker of one endpoint of a destination, or of its whole host. */
export interface EndpointReport {
  /** The name of the destination. */
  readonly destination: string;
  /** The label of the endpoint. For the scope `host`, that of the endpoint whose call opened or closed the circuit breaker. */
  readonly endpoint: string;
  /** The scheme, host name and port. */
  readonly host: string;
  /** Whose circuit breaker it is. */
  readonly scope: 'endpoint' | 'host';
}

/** A failed attempt. */
export interface FailureReport extends DeliveryReport {
  /** What the listener, client or transport threw. If nothing was thrown, a DeliveryError that describes the failure. */
  readonly error: unknown;
}

/** Observers of delivery. They are not awaited, and what they throw is only logged. */
export interface OutboxHooks {
  /** The destination acknowledged the event. */
  readonly onDelivered?: (report: DeliveryReport) => unknown;
  /** An attempt failed, and the event will be retried. Deferrals are not reported. */
  readonly onFailed?: (report: FailureReport) => unknown;
  /** The event became a dead letter. */
  readonly onDeadLettered?: (report: FailureReport) => unknown;
  /** This process found the destination down. */
  readonly onCircuitOpened?: (report: { readonly destination: string; readonly error: unknown }) => unknown;
  /** The destination that this process reported as down has accepted an event, or could be connected. */
  readonly onCircuitClosed?: (report: { readonly destination: string }) => unknown;
  /** This process found an endpoint or its host down. The destination's other endpoints are not affected. */
  readonly onEndpointCircuitOpened?: (report: EndpointReport & { readonly error: unknown }) => unknown;
  /** This process has delivered an event to an endpoint or host that was down. */
  readonly onEndpointCircuitClosed?: (report: EndpointReport) => unknown;
}

/**
 * Returns the hooks that are set, bound to their object, which can be a provider.
 *
 * @throws ConfigurationError for a hook that is not a function, or an unknown name in an object literal.
 */
export function resolveHooks<Hooks extends object>(
  hooks: Hooks | undefined,
  names: readonly (keyof Hooks & string)[],
): Partial<Hooks> {
  if (hooks === undefined) return {};
  const isObject = typeof hooks === 'object' && hooks !== null && !Array.isArray(hooks);
  const keys = isObject && Object.getPrototypeOf(hooks)?.constructor?.name === 'Object' ? Object.keys(hooks) : [];
  const unknown = keys.find((key) => !names.some((name) => name === key));
  if (!isObject || unknown !== undefined) {
    const problem = isObject ? `"hooks.${unknown}" is unknown` : '"hooks" must be an object';
    throw new ConfigurationError(`${problem}. The hooks of this module are: ${names.join(', ')}.`);
  }
  const resolved: Partial<Hooks> = {};
  for (const name of names) {
    const hook = optionalFunction(`hooks.${name}`, hooks[name]);
    if (typeof hook === 'function') resolved[name] = hook.bind(hooks);
  }
  return resolved;
}
