import { type ResolvedDestination, retryScheduleMs } from '../../core/config/resolve-destination.js';
import type { ResolvedOptions } from '../../core/config/resolved-options.js';
import { ALLOW_ENDPOINTS } from '../../core/database/hidden-endpoints.js';
import { groupBy } from '../../core/support/group-by.js';
import { DAY_MS } from '../../core/support/timing.js';
import { leftoverAdvice } from '../destinations/leftover-advice.js';
import { type Check, ok, problem, warning } from './finding.js';
import { durationInWords, namesInWords } from './in-words.js';

/** The time needed to receive the response of a slow publish and commit its outcome. */
const LEAST_MARGIN_MS = 1000;
const MEAN_JITTER = 0.5;

/** The settings of each destination. Outside the application, those of the `listeners` option stand for its listeners. */
function knownSettings({
  destinations,
  hasUnknownListeners,
  listenerDefaults,
}: ResolvedOptions): ResolvedDestination[] {
  return [...destinations.values(), ...(hasUnknownListeners && listenerDefaults ? [listenerDefaults] : [])];
}

/** Checks only the margin: option validation already requires the lease to exceed the publish timeout. */
export const leaseCheck: Check = {
  name: 'lease',
  runsAtStartup: true,
  inspect({ outbox }) {
    if (outbox?.options === undefined) return undefined;
    const known = knownSettings(outbox.options);
    const destinations = known.filter(({ timeoutMs }) => timeoutMs === undefined);
    const tight = destinations.filter(({ leaseMs, publishTimeoutMs }) => leaseMs - publishTimeoutMs < LEAST_MARGIN_MS);
    if (tight.length > 0) {
      return warning(
        `"leaseMs" exceeds "publishTimeoutMs" by less than ${LEAST_MARGIN_MS} ms at ${namesInWords(tight.map(({ name }) => name))}: if lease renewals fail, a slow publish can be repeated`,
        'Raise "leaseMs", or lower "publishTimeoutMs".',
      );
    }
    const margins = destinations.map(({ leaseMs, publishTimeoutMs }) => leaseMs - publishTimeoutMs);
    if (known.length === 0) return ok('no destinations are configured');
    if (margins.length === 0) return ok('each lease is renewed until "timeoutMs"');
    return ok(`each lease exceeds its publish timeout by ${durationInWords(Math.min(...margins))} or more`);
  },
};

/** Choosing the delays also chooses how long an event is retried. Setting `maxAttempts` shows that this was considered. */
export const retryScheduleCheck: Check = {
  name: 'retry schedule',
  runsAtStartup: true,
  inspect({ outbox }) {
    if (outbox?.options === undefined) return undefined;
    const known = knownSettings(outbox.options);
    const short = known.filter((destination) => !destination.isChosen.maxAttempts && mayEndWithinDay(destination));
    if (short.length === 0) return ok('each schedule lasts a day or more, or has its own "maxAttempts"');
    const lengths = [...groupBy(short, scheduleInWords)].map(
      ([length, group]) => `${length} at ${namesInWords(group.map(({ name }) => name))}`,
    );
    return warning(
      `retries end after ${lengths.join(', and after ')}: if a receiver fails for longer, for example with 502 or timeouts, its events become dead letters`,
      'If that is long enough, set "maxAttempts" to confirm it. Otherwise raise that option, or remove "retryBaseMs", "retryCapMs" and "backoff" to retry for two days.',
    );
  },
};

/** A `backoff` function is not called to find out, because it may have side effects or depend on the error. */
function mayEndWithinDay(destination: ResolvedDestination): boolean {
  return destination.backoff !== undefined || retryScheduleMs(destination, MEAN_JITTER) < DAY_MS;
}

function scheduleInWords(destination: ResolvedDestination): string {
  if (destination.backoff !== undefined) return `${destination.maxAttempts - 1} delays of "backoff"`;
  return `about ${durationInWords(retryScheduleMs(destination, MEAN_JITTER))}`;
}

/** Dispatchers add a row for each destination that they serve, so a destination without a row was never served. */
export const servedRoutesCheck: Check = {
  name: 'served destinations',
  runsAtStartup: false,
  async inspect({ database, outbox }) {
    if (outbox?.options === undefined) return undefined;
    const { destinations, routes, hasUnknownListeners } = outbox.options;
    const served = new Set((await database.destinations(outbox.names)).map(({ destination }) => destination));
    const unserved = [...destinations.keys()].filter((name) => !served.has(name) && routes.typesTo(name).length > 0);
    if (unserved.length === 0) {
      const found = `each of the ${destinations.size} destinations has been served by a dispatcher`;
      if (!hasUnknownListeners) return ok(found);
      const unchecked = 'listeners are not checked, because the application discovers them';
      return ok(destinations.size === 0 ? unchecked : `${found}; other ${unchecked}`);
    }
    const queued = new Set(await database.queuedDestinations(outbox.names));
    const waiting = unserved.filter((name) => queued.has(name));
    const advice = 'Start a process with "dispatcher.enabled" and this configuration.';
    if (waiting.length > 0) {
      return problem(`events are queued for ${namesInWords(waiting)}, which no dispatcher has ever served`, advice);
    }
    return warning(`events are routed to ${namesInWords(unserved)}, which no dispatcher has ever served`, advice);
  },
};

/** Finds events for destinations that are not configured, which no dispatcher claims. */
export const orphansCheck: Check = {
  name: 'orphans',
  runsAtStartup: true,
  async inspect({ database, outbox }) {
    // Skip a process that only emits: it serves no destination, and may lack the privilege to read the queue.
    if (outbox === undefined || outbox.options?.dispatcher.enabled === false) return undefined;
    const { options } = outbox;
    const { unconfigured, servedElsewhere, external } = await database.destinationMarks(outbox.names);
    // Without a configuration, rely on the destinations that dispatchers have marked as unconfigured.
    if (options === undefined && unconfigured.length === 0) return undefined;
    const destinations = new Set(options?.destinations.keys());
    if (options?.hasUnknownListeners) {
      for (const { destination } of await database.destinations(outbox.names)) {
        if (!unconfigured.includes(destination)) destinations.add(destination);
      }
    }
    // The CLI cannot see feature modules. WebhooksModule names its listeners after its external destination.
    const features = external.filter((name) => !options?.destinations.has(name));
    const isOfFeature = (name: string): boolean =>
      !unconfigured.includes(name) && features.some((feature) => name.startsWith(`${feature}-`));
    const isUnknown = (name: string): boolean =>
      options === undefined
        ? unconfigured.includes(name)
        : !destinations.has(name) && !servedElsewhere.includes(name) && !isOfFeature(name);
    const queued = (await database.queuedDestinations(outbox.names)).filter(isUnknown);
    const scheduled = (await database.scheduledDestinations(outbox.names)).filter(isUnknown);
    const unknown = [...new Set([...queued, ...scheduled])];
    if (unknown.length === 0) return ok('every queued or scheduled event has a configured destination');
    // Only warn about scheduled events: a problem can prevent startup, and they may belong to an idle application.
    const report = queued.length > 0 && options !== undefined ? problem : warning;
    const owner = options === undefined ? 'no running dispatcher has' : 'this configuration does not define';
    return report(
      `events are queued or scheduled for ${namesInWords(unknown)}, which ${owner}`,
      leftoverAdvice(unknown, outbox.names.schema),
    );
  },
};

/** Only warns, because the role may be that of a process which manages endpoints and delivers nothing. */
export const webhookEndpointsCheck: Check = {
  name: 'webhook endpoints',
  runsAtStartup: false,
  async inspect({ database, outbox }) {
    if (outbox === undefined || outbox.options?.dispatcher.enabled === false) return undefined;
    const found = await database.hiddenEndpoints();
    if (found.length === 0) return undefined;
    return warning(`${found.join('; ')}: a dispatcher with this role cannot send to those endpoints`, ALLOW_ENDPOINTS);
  },
};
