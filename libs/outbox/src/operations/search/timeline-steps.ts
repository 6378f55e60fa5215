import type { ConsumerOutcome, ConsumerStep, EventDelivery, FoundEvent, TimelineStep } from './event-views.js';

type Step = Omit<TimelineStep, 'destination'>;

/** States that are not listed, such as `delivered`, rank as better than all listed states. */
const BEST_TO_WORST = ['discarded', 'unread', 'pending', 'in-flight', 'waiting', 'retrying', 'parked', 'dead'];

export function worstFirst<Item extends { readonly state: string }>(items: readonly Item[]): Item[] {
  return items.toSorted((one, other) => BEST_TO_WORST.indexOf(other.state) - BEST_TO_WORST.indexOf(one.state));
}

/** A listener's destination and consumer share a name, so its success is shown as a step of that delivery. */
export function isOfListener({ consumer, state }: ConsumerOutcome, { destination }: EventDelivery): boolean {
  return consumer === destination && state === 'processed';
}

/** An entry of the audit log that changed a delivery. */
export interface DeliveryAction {
  readonly destination: string;
  readonly at: Date;
  readonly by: string;
  readonly action: string;
  readonly reason: string;
  /** False for a replay whose filter selects the event, but whose entry does not list all its deliveries. */
  readonly isCertain: boolean;
}

const ACTIONS: Readonly<Record<string, string>> = {
  redrive: 'Redriven',
  replay: 'Replayed',
  backfill: 'Backfilled',
  retry: 'Retried early',
  release: 'Aggregate released',
  discard: 'Discarded',
  'discard-pending': 'Discarded',
};

/** The history of one delivery, as the CLI and the dashboard show it. @param head the event that it waits behind. */
export function timelineSteps(
  event: FoundEvent,
  delivery: EventDelivery,
  allActions: readonly DeliveryAction[],
  head?: FoundEvent,
): TimelineStep[] {
  const { destination, history = [], heldBecause, state, finishedAt } = delivery;
  const actions = allActions.filter((action) => action.destination === destination);
  const isExplained = state === 'discarded' && actions.some(({ at }) => at.getTime() === finishedAt?.getTime());
  const steps: Step[] = [
    { at: event.emittedAt, text: 'Emitted' },
    ...((history[0]?.attempt ?? 1) > 1 ? [{ text: 'Earlier attempts were not kept' }] : []),
    ...pastSteps(delivery, actions),
    ...unrecordedError(delivery),
    ...(heldBecause === undefined ? [] : [{ text: `The destination is ${heldBecause}` }]),
    ...(event.consumers ?? [])
      .filter((outcome) => isOfListener(outcome, delivery))
      .map(consumerStep)
      .map(({ at, text, error }) => ({ at, text, error })),
    ...(isExplained ? [] : [currentStep(event, delivery, head)]),
  ];
  return steps.map((step) => ({ destination, ...step }));
}

/** Attempts and operator actions, oldest first. The audit log's account of a redrive or replay replaces that of the history. */
function pastSteps({ history = [] }: EventDelivery, actions: readonly DeliveryAction[]): Step[] {
  const replaced = actions
    .filter(({ action, isCertain }) => isCertain && (action === 'redrive' || action === 'replay'))
    .map(({ at, by }) => history.find((entry) => entry.redrivenBy === by && entry.at >= at));
  const attempts = history
    .filter((entry) => !replaced.includes(entry))
    .map(({ at, attempt, error, redrivenBy }) =>
      attempt === undefined
        ? { at, text: `Queued again by ${redrivenBy}` }
        : { at, text: `Attempt ${attempt} failed`, error },
    );
  const manual = actions.map(({ at, action, by, reason, isCertain }) => ({
    at,
    text: `${isCertain ? ACTIONS[action] : 'Matches the filter of a replay'} by ${by}: ${reason}`,
  }));
  return [...attempts, ...manual].sort((one, other) => one.at.getTime() - other.at.getTime());
}

/** What a consumer did, as the CLI and the dashboard show it. */
export function consumerStep({
  consumer,
  state,
  at,
  attempts = 0,
  error,
  parkedId,
  heldBy,
}: ConsumerOutcome): ConsumerStep {
  const failures = `${attempts} failed ${attempts === 1 ? 'attempt' : 'attempts'}`;
  const after = attempts === 0 ? '' : ` after ${failures}`;
  const text = {
    processed: `Processed${after}`,
    parked: `Parked as message ${parkedId}${after}`,
    waiting: `Waits as message ${parkedId} behind parked message ${heldBy}`,
    retrying: `Waits for a redelivery${after}`,
  }[state];
  return { consumer, state, at, text, error };
}

/** Deferrals and outages use no attempt and leave no history. The history also truncates long errors. */
function unrecordedError({ error, history = [] }: EventDelivery): Step[] {
  const recorded = history.findLast((entry) => entry.error !== undefined)?.error;
  return error === undefined || error === recorded ? [] : [{ text: 'Last error', error }];
}

function currentStep({ dueAt, cancellation }: FoundEvent, delivery: EventDelivery, head: FoundEvent | undefined): Step {
  const { state, attempts, nextAttemptAt, finishedAt, history } = delivery;
  switch (state) {
    case 'scheduled':
      return { at: dueAt, text: 'Due' };
    case 'canceled': {
      const reason = cancellation?.reason === undefined ? '' : `: ${cancellation.reason}`;
      return { at: cancellation?.at, text: `Canceled by ${cancellation?.by}${reason}` };
    }
    case 'unread':
      return { text: 'The relay has not yet confirmed reading it from the WAL' };
    case 'pending':
      if (delivery.isPostponed) return { text: 'Postponed while its endpoint or host is busy or failing' };
      return { at: nextAttemptAt, text: 'Ready for a dispatcher' };
    case 'waiting': {
      const held = head?.deliveries.find(({ destination }) => destination === delivery.destination);
      const what = held === undefined ? '' : ` (${head?.type}, ${held.state})`;
      return { text: `Waits behind ${delivery.waitsBehind}${what}`, error: held?.error };
    }
    case 'in-flight':
      return { text: 'In flight' };
    case 'retrying':
      return { at: nextAttemptAt, text: 'Next retry' };
    case 'dead':
      return { text: `Dead letter ${delivery.id}` };
    case 'discarded':
      return { at: finishedAt, text: 'Discarded; see the audit log' };
    case 'delivered': {
      if (finishedAt === undefined) return { text: 'Delivered. The time and the attempts were not kept' };
      const lost = history === undefined && attempts !== 1 ? '. Earlier errors were not kept' : '';
      return { at: finishedAt, text: `Delivered on attempt ${attempts}${lost}` };
    }
  }
}
