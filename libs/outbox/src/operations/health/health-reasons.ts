import { MOST_ENDPOINTS_COUNTED, type VitalSigns } from './vital-signs-store.js';

export const UNCONFIGURED_REASON =
  'events are scheduled for it, but no running dispatcher has a destination or listener with this name: restore the name until they are delivered, or cancel them';

export function undecidedReason({ failingMs = 0 }: VitalSigns, error: string): string {
  const cause = `nothing accepted for ${inWords(failingMs)}, which can be an outage or bad events`;
  return `${cause}; they wait without spending attempts, up to maxOutageMs: ${error}`;
}

/** An open circuit breaker explains the delay without a missing dispatcher. */
export function stoppedReason({ failures }: VitalSigns, idleMs: number): string {
  const idle = `nothing delivered for ${inWords(idleMs)}`;
  if (failures > 0) return `${idle} although other events are due`;
  return `${idle} although events are due: check that a dispatcher is running`;
}

export function endpointsReason({ count, names }: VitalSigns['failingEndpoints']): string {
  const atLeast = count >= MOST_ENDPOINTS_COUNTED ? 'at least ' : '';
  const subject = count === 1 ? '1 endpoint or host is' : `${atLeast}${count} endpoints or hosts are`;
  const others = count > names.length ? ` and ${count - names.length} more` : '';
  return `${subject} failing: ${names.join(', ')}${others}`;
}

export function inWords(ms: number): string {
  const seconds = Math.round(ms / 1000);
  return seconds < 120 ? `${seconds} s` : `${Math.round(seconds / 60)} min`;
}
