import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { AggregateId, createEvent, NonRetryableError, OutboxEvent, RetryLaterError } from 'nestjs-transactional-outbox';

type Fate = 'succeeds' | 'fails once' | 'waits once' | 'hangs once' | 'is refused';

@OutboxEvent('order.step', { aggregate: 'order', ordered: true })
export class OrderStep {
  @AggregateId()
  orderId: string;
  stepId: string;
  fate: Fate;
}

/** By position in each hundred events. Only the last step of an order is refused, so that it holds back no other. */
const FATES: Readonly<Record<number, Fate>> = {
  10: 'fails once',
  30: 'waits once',
  70: 'fails once',
  91: 'is refused',
};

/** The ids of the steps that have not reached their end yet. */
export const unfinished = new Set<string>();
const tried = new Set<string>();

/** Two events for each order. Only the first event hangs, because that takes time. */
export function createSteps(count: number): OrderStep[] {
  const prefix = randomUUID();
  return Array.from({ length: count }, (_, index) => {
    const stepId = `${prefix}-${index}`;
    unfinished.add(stepId);
    const orderId = `${prefix}-${Math.floor(index / 2)}`;
    const fate = index === 0 ? 'hangs once' : (FATES[index % 100] ?? 'succeeds');
    return createEvent(OrderStep, { orderId, stepId, fate });
  });
}

/**
 * The body of every handler. Like many clients, it leaves a listener on the signal that it is given.
 *
 * @param timeLimit a signal that aborts if the handler hangs. Without one, it does not hang.
 */
export async function takeStep(step: OrderStep, signal?: AbortSignal, timeLimit?: AbortSignal): Promise<void> {
  const { stepId, fate } = step;
  signal?.addEventListener('abort', () => step);
  if (unfinished.has(stepId) && !tried.has(stepId)) {
    tried.add(stepId);
    if (fate === 'fails once') throw new Error(`step ${stepId} has failed`);
    if (fate === 'waits once') throw new RetryLaterError(`step ${stepId} is early`, 10);
    if (fate === 'hangs once' && timeLimit?.aborted === false) await once(timeLimit, 'abort');
    timeLimit?.throwIfAborted();
  }
  finishStep(stepId);
  if (fate === 'is refused') throw new NonRetryableError(`step ${stepId} is refused`);
}

export function finishStep(stepId: string): void {
  unfinished.delete(stepId);
  tried.delete(stepId);
}
