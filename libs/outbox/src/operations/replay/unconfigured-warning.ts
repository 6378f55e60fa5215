import type { DestinationService } from '../destinations/destination.service.js';
import type { ReplayPreview } from './replay.service.js';

/** The warning before a replay to destinations that were removed or retired. Undefined if it selects none. */
export async function warnOfUnconfigured(
  destinations: DestinationService,
  preview: readonly ReplayPreview[],
): Promise<string | undefined> {
  const unconfigured = await destinations.listUnconfigured();
  const gone = preview.map(({ destination }) => destination).filter((name) => unconfigured.includes(name));
  if (gone.length === 0) return undefined;
  return `Warning: no dispatcher is known to have ${gone.join(' or ')}, so events that are replayed there will wait. To avoid that, select another destination.`;
}
