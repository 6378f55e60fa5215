import { aggregateName, ago, count, duration, moment, several, size } from './format.js';
import { WORST_FIRST } from './signs.js';

/** The one sentence that whoever is on call reads first. */
export function headline(destinations, relay) {
  if (relay?.status === 'down') return ['stopped', 'The WAL relay is down', 'New events are not being queued.'];
  if (destinations.length === 0)
    return [
      'unknown',
      'No destination yet',
      'A destination appears once a dispatcher has served it or an event is queued for it.',
    ];
  const status = WORST_FIRST.find((one) => destinations.some((destination) => destination.status === one));
  const names = destinations.filter((one) => one.status === status).map(({ name }) => name);
  const { own: dead, ofCustomers } = countDead(destinations);
  const isGood = status === 'healthy';
  const title = {
    healthy: 'Delivery is healthy',
    degraded: `${list(names)} ${names.length === 1 ? 'needs' : 'need'} attention`,
    failing: `Deliveries to ${list(names)} are failing`,
    lagging: `${list(names)} ${names.length === 1 ? 'is' : 'are'} lagging`,
    paused: `${list(names)} ${names.length === 1 ? 'is' : 'are'} paused`,
    stopped: `Delivery to ${list(names)} has stopped`,
    undecided: `${list(names)} ${names.length === 1 ? 'is' : 'are'} not accepting events`,
    'missed events': `${list(names)} ${names.length === 1 ? 'has' : 'have'} missed events`,
    unreachable: `${list(names)} cannot be reached`,
  }[status];
  const deadWords = dead === 0 ? 'no dead letters' : `${several(dead, 'dead letter')} to resolve`;
  const healthy = destinations.filter((one) => one.status === 'healthy').length;
  const rest = isGood
    ? `${several(healthy, 'destination')}, ${destinations.length === 1 ? 'healthy' : 'all healthy'}`
    : `${count(healthy)} of ${several(destinations.length, 'destination')} healthy`;
  const kept = ofCustomers === 0 ? '' : ` ${several(ofCustomers, 'failed message')} kept for customers.`;
  return [status, title, `${rest}; ${deadWords}.${kept}`];
}

/** The dead letters that an operator has to resolve, and those that wait for a customer. */
export function countDead(destinations) {
  const total = (some) => some.reduce((sum, { dead }) => sum + dead, 0);
  const ofCustomers = total(destinations.filter(({ isExternal }) => isExternal));
  return { own: total(destinations) - ofCustomers, ofCustomers };
}

/** Why a destination is in its state, and what to do. */
export function because(destination) {
  const { status, endpointsReason, unconfiguredReason, blockedReason, blockedKey, lastError } = destination;
  // The health check's sentence about a blocked aggregate names a command, for which the page has a tab.
  const text = cause({ ...destination, reasons: destination.reasons.filter((reason) => reason !== blockedReason) });
  const added = [endpointsReason, unconfiguredReason, blockedReason && blockage(blockedKey)].filter(
    (reason) => reason !== undefined && !text.includes(reason),
  );
  const showsError = lastError !== undefined && status !== 'unreachable' && status !== 'undecided';
  return `${text}${added.map((reason) => ` ${reason}.`).join('')}${showsError ? ` Last error: ${lastError}` : ''}`;
}

function cause(destination) {
  const { status, pause, failures, error, resumeAt, progressedAt, pending, processing, expiredLeases } = destination;
  const last = progressedAt === undefined ? 'no deliveries yet' : `last delivery ${ago(progressedAt)}`;
  switch (status) {
    case 'paused':
      return `Since ${moment(pause.at)} by ${pause.by}: ${pause.reason}`;
    case 'unreachable':
      // After maxOutageMs the circuit breaker stays closed, and there are no probes.
      if (failures === 0) return `${destination.reasons.join('; ')}; ${last}.`;
      return `${several(failures, 'probe')} in a row failed${resumeAt === undefined ? '' : `, next one at ${moment(resumeAt)}`}. ${error ?? ''}`;
    case 'failing':
      return `Attempts keep failing; ${last}.`;
    case 'missed events':
    case 'undecided':
    case 'degraded':
      return `${destination.reasons.join('; ')}; ${last}.`;
    case 'stopped':
      return `${several(pending + expiredLeases, 'event')} to deliver, but none is being claimed; ${last}. Check that a dispatcher is running. With a cron schedule or drain(), see "Health between runs" in docs/guides/dispatching.md.`;
    case 'lagging':
      if (destination.blockedReason !== undefined) return `${destination.reasons.join('; ')}.`;
      return `Events arrive faster than they are delivered, or are waiting for a retry; ${last}.`;
    default:
      if (pending + processing === 0) return `The queue is empty; ${last}.`;
      return `${several(pending + processing, 'event')} to deliver; ${last}.`;
  }
}

/** Without its period. There is no key if the role may not read the event log. */
function blockage(key) {
  if (key === undefined) return 'A failed event blocks the later ones of its aggregate. Fix the cause first';
  const { heldBy, followers, aggregateId } = key;
  const blocked = `${several(followers, 'later event')} of ${aggregateId === undefined ? 'its aggregate' : aggregateName(key)}`;
  return heldBy.state === 'dead'
    ? `Dead letter ${heldBy.id} blocks ${blocked}. Fix the cause, and then redrive it`
    : `Event ${heldBy.eventId} blocks ${blocked}, and is still retried. Fix the cause, or deploy the receiver if it does not know the event yet`;
}

/** The line of a confirmation about the messages that wait behind the selected ones, if there are any. */
export function followersToRun(total) {
  return total === 0 ? [] : [`${several(total, 'waiting message')} will then be processed in order, in this process.`];
}

/** A sentence to append to the result of an action, or nothing. */
export function followersRun({ processed = 0, failed = 0, waiting = 0 } = {}) {
  if (processed + failed + waiting === 0) return '';
  return ` Waiting messages: ${count(processed)} processed, ${count(failed)} failed, ${count(waiting)} still waiting.`;
}

/** Whether the WAL is read, by whom, and what that holds back. */
export function relayLine({ status, reasons, reader, unreadBytes = 0, retainedBytes = 0 }) {
  const held = `${size(unreadBytes)} of WAL unread, ${size(retainedBytes)} retained.`;
  return status === 'up'
    ? `${reader} reads the WAL; ${held}`
    : `The WAL is not being read: ${reasons.join('; ')}; ${held}`;
}

export const age = (ms) => (ms === undefined ? 'none' : duration(ms));

function list(names) {
  if (names.length <= 2) return names.join(' and ');
  return `${names[0]} and ${names.length - 1} more`;
}
