import { wallClockMs } from '../../support/timing.js';

export interface CronJob {
  /** `getTimeout()` returns the milliseconds until the next tick. */
  readonly cronTime: { getTimeout(): number };
  start(): void;
  stop(): void | Promise<void>;
}

/** The used members of the optional package `cron`. */
interface CronPackage {
  CronJob: { from(parameters: { cronTime: string; onTick: () => void; name: string }): CronJob };
  CronTime: new (expression: string) => { getNextDateFrom(start: Date): { toMillis(): number } };
}

/** Undefined if the package is not installed. */
export async function importCron(): Promise<CronPackage | undefined> {
  try {
    return await import('cron');
  } catch (error) {
    const code = typeof error === 'object' && error !== null && 'code' in error ? error.code : undefined;
    // The second code comes from require(), which the CommonJS build and bundlers use.
    if (code === 'ERR_MODULE_NOT_FOUND' || code === 'MODULE_NOT_FOUND') return undefined;
    throw error;
  }
}

/** For a wait that began `waitedMs` ago: the age of the first tick since then. Negative if that tick is still to come. */
export type FirstTickAge = (waitedMs: number) => number;

/** Undefined unless `schedule` is a cron expression that this process can read. It applies in the process's time zone. */
export async function readTicks(schedule: string | false | undefined): Promise<FirstTickAge | undefined> {
  if (!schedule || schedule === 'loop') return undefined;
  try {
    const cron = await importCron();
    if (cron === undefined) return undefined;
    const time = new cron.CronTime(schedule);
    const firstTickAge: FirstTickAge = (waitedMs) => {
      const nowMs = wallClockMs();
      return nowMs - time.getNextDateFrom(new Date(nowMs - waitedMs)).toMillis();
    };
    firstTickAge(0); // throws for a date that never comes
    return firstTickAge;
  } catch {
    return undefined; // OutboxDispatcher reports it at startup.
  }
}
