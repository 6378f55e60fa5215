import { maskText } from '../../event/sensitive/mask-text.js';
import { withCause } from '../../transport/publish-outcome.js';
import type { CallOutcome } from '../publish/publish-call.js';

/** Masks sensitive values in the text of an outcome, before it is logged or stored. Hooks still get the original error. */
export function maskOutcome(answer: CallOutcome, values: readonly string[]): CallOutcome {
  const { outcome } = answer;
  if (outcome.kind === 'delivered' || outcome.kind === 'held') return answer;
  if (outcome.kind === 'defer') return { ...answer, outcome: { ...outcome, reason: maskText(outcome.reason, values) } };
  return { ...answer, outcome: withCause({ ...outcome, error: maskText(outcome.error, values) }, outcome.cause) };
}
