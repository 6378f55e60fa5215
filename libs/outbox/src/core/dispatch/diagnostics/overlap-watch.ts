import type { RouteTable } from '../../config/resolve-routing.js';
import type { EventEnvelope } from '../../event/envelope.js';
import type { DispatchLog } from './dispatch-log.js';

/**
 * Warns once if two events of one aggregate run at the same time for a destination, and a class leaves `ordered` unset.
 * It sees only this process, and not a retry that arrives after a later event.
 */
export class OverlapWatch {
  private readonly running = new Set<EventEnvelope>();
  private hasWarned = false;

  constructor(
    private readonly routes: Pick<RouteTable, 'definitionOf'>,
    private readonly log: DispatchLog,
  ) {}

  enter(event: EventEnvelope): void {
    if (this.hasWarned) return;
    for (const other of this.running) {
      if (other.aggregateId !== event.aggregateId || other.aggregateType !== event.aggregateType) continue;
      const unset = [other, event].flatMap((one) => this.classWithoutChoice(one) ?? []);
      if (unset.length === 0) continue;
      this.hasWarned = true;
      this.log.eventsOverlap([other.type, event.type], unset);
      return;
    }
    this.running.add(event);
  }

  leave(event: EventEnvelope): void {
    this.running.delete(event);
  }

  /** The name of the event's class, if that leaves `ordered` unset. A type that the routes name only as text has no class. */
  private classWithoutChoice({ type, version, sequence }: EventEnvelope): string | undefined {
    const definition = this.routes.definitionOf(type, version);
    return sequence === undefined && definition?.ordered === undefined ? definition?.eventClass.name : undefined;
  }
}
