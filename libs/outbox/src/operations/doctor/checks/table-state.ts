import { type Obstacle, obstaclesOf, REPAIR_ADVICE } from '../../recovery/obstacles.js';
import { type Check, ok, problem, warning } from '../finding.js';

export const tableStateCheck: Check = {
  name: 'table state',
  isAtStart: true,
  async look({ outbox, inbox }) {
    const recoveries = [outbox?.recovery, inbox?.recovery].filter((recovery) => recovery !== undefined);
    if (recoveries.length === 0) return undefined;
    // The CLI may have the options of a dispatcher, but another role.
    const emitOnly = outbox?.options?.dispatcher.enabled === false ? outbox.recovery : undefined;
    const obstacles: Obstacle[] = [];
    for (const recovery of recoveries)
      obstacles.push(...obstaclesOf(await recovery.read(), recovery === emitOnly ? { dispatches: false } : {}));
    if (obstacles.length === 0) return ok('no row is hidden from this role, and no sequence is behind its rows');
    const found = obstacles.map((obstacle) => obstacle.found).join('; ');
    const advice = [...new Set(obstacles.map((obstacle) => obstacle.advice))].join(' ');
    return obstacles.some(({ status }) => status === 'down') ? problem(found, advice) : warning(found, advice);
  },
};

/** A sequence that was behind can have caught up since, and left newer events in front of older ones. */
export const queueOrderCheck: Check = {
  name: 'queue order',
  isAtStart: false,
  async look({ outbox }) {
    if (outbox === undefined) return undefined;
    const reused = await outbox.recovery.countReusedIds();
    if (reused > 0) return problem(`queued events have ids that the archive already has: ${reused}`, REPAIR_ADVICE);
    const count = await outbox.recovery.countOvertaking();
    if (count === 0) return ok('ordered events are queued in their order');
    return problem(`newer events are queued in front of older ones of their aggregate: ${count}`, REPAIR_ADVICE);
  },
};
