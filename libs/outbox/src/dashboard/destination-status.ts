import type { DestinationHealth } from '../operations/health/destination-health.js';

/** A pause comes first because it explains the others. */
const LABELS = ['paused', 'unreachable', 'failing', 'undecided', 'stopped', 'lagging'] as const;

export type DestinationStatus = (typeof LABELS)[number] | 'degraded' | 'healthy';

/** The label of a destination's card. */
export function statusOf(health: DestinationHealth | undefined): DestinationStatus {
  if (health === undefined || health.status === 'up') return 'healthy';
  return LABELS.find((label) => health.conditions?.includes(label)) ?? 'degraded';
}
