import { type ModuleRef, ModulesContainer } from '@nestjs/core';
import type { ResolvedDispatcher } from '../../config/resolved-options.js';
import { ConfigurationError } from '../../support/errors.js';
import { warnAboutVersions } from '../../support/optional-packages.js';
import { type Random, systemRandom } from '../../support/timing.js';
import { type CronJob, importCron } from './cron-package.js';

export type ScheduleOptions = Pick<ResolvedDispatcher, 'schedule' | 'pollIntervalMs' | 'pollIntervalWithoutWakeUpMs'>;

/** Jitter shortens the interval between ticks to no less than this fraction. */
const SHORTEST_SHARE = 0.75;

/**
 * Ticks at the poll interval or by a cron expression. The timer is registered in the application's SchedulerRegistry,
 * if there is one, where it can be listed and stopped like any other schedule.
 * The poll is jittered: instances that started together, or lost their wake-ups together, do not poll together.
 */
export class DispatchSchedule {
  private scheduler: Scheduler | undefined;
  private timer: NodeJS.Timeout | undefined;
  private cronJob: CronJob | undefined;
  private areWakeUpsArriving = false;
  /** Reschedules the next tick. Undefined unless the loop is polling. */
  private poll: ((afterMs: number) => void) | undefined;

  constructor(
    private readonly name: string,
    private readonly options: ScheduleOptions,
    private readonly moduleRef: ModuleRef,
    private readonly random: Random = systemRandom,
  ) {}

  /** @throws ConfigurationError for a cron expression that is invalid, or when the cron package is not installed. */
  async start(tick: () => void): Promise<void> {
    const { schedule } = this.options;
    if (schedule === false) return;
    this.scheduler = findScheduler(this.moduleRef);
    if (schedule === 'loop') {
      this.poll = (afterMs) => this.tickAfter(afterMs, tick);
      this.poll(this.random() * this.intervalMs());
    } else {
      this.cronJob = await this.makeCronJob(schedule, tick);
      this.scheduler?.addCronJob(this.name, this.cronJob);
      this.cronJob.start();
    }
  }

  /** Selects the poll interval: the shorter one applies while wake-ups from other processes do not arrive. */
  relyOnWakeUps(areArriving: boolean): void {
    if (this.areWakeUpsArriving === areArriving) return;
    this.areWakeUpsArriving = areArriving;
    // Do not restart a timer that the application has deleted from the SchedulerRegistry.
    if (this.scheduler === undefined || this.isRegistered()) this.poll?.(this.random() * this.intervalMs());
  }

  /** The application may already have deleted the schedule from the registry. */
  async stop(): Promise<void> {
    this.poll = undefined;
    this.clearTimer();
    if (this.cronJob !== undefined && this.scheduler?.doesExist('cron', this.name))
      this.scheduler.deleteCronJob(this.name);
    await this.cronJob?.stop();
  }

  /** Registers each new timer, so that deleting the schedule from the registry stops the ticks. */
  private tickAfter(afterMs: number, tick: () => void): void {
    this.clearTimer();
    this.timer = setTimeout(() => {
      this.poll?.(this.intervalMs() * (SHORTEST_SHARE + this.random() * (1 - SHORTEST_SHARE)));
      tick();
    }, afterMs);
    this.scheduler?.addInterval(this.name, this.timer);
  }

  private clearTimer(): void {
    if (this.timer !== undefined && this.isRegistered()) this.scheduler?.deleteInterval(this.name);
    clearTimeout(this.timer);
  }

  private isRegistered(): boolean {
    return this.scheduler?.doesExist('interval', this.name) ?? false;
  }

  private intervalMs(): number {
    const { pollIntervalMs, pollIntervalWithoutWakeUpMs } = this.options;
    return this.areWakeUpsArriving ? pollIntervalMs : pollIntervalWithoutWakeUpMs;
  }

  private async makeCronJob(expression: string, tick: () => void): Promise<CronJob> {
    const cron = await importCron();
    warnAboutVersions('cron');
    if (cron === undefined) {
      throw new ConfigurationError(
        `"dispatcher.schedule" is the cron expression "${expression}", but the package "cron" is not installed. Run \`npm install @nestjs/schedule\`, which includes it. With NestJS 10 or 11, install @nestjs/schedule@6.`,
      );
    }
    try {
      return withLateTicks(cron.CronJob.from({ cronTime: expression, onTick: tick, name: this.name }));
    } catch (error) {
      throw new ConfigurationError(
        `"dispatcher.schedule" is "${expression}", which is not a cron expression. Use 'loop', false, or five or six cron fields.`,
        error,
      );
    }
  }
}

/**
 * Makes a tick fire at once if its time passes while `cron` computes it. With a negative timeout, older versions of `cron`
 * stop the job for good, and newer ones may skip the tick.
 */
function withLateTicks(job: CronJob): CronJob {
  const getTimeout = job.cronTime.getTimeout.bind(job.cronTime);
  job.cronTime.getTimeout = () => Math.max(0, getTimeout());
  return job;
}

/** The used members of `@nestjs/schedule`'s SchedulerRegistry; the package is optional, so its types are not imported. */
export interface Scheduler {
  addInterval(name: string, interval: NodeJS.Timeout): void;
  deleteInterval(name: string): void;
  doesExist(type: 'cron' | 'interval', name: string): boolean;
  addCronJob(name: string, job: unknown): void;
  deleteCronJob(name: string): void;
}

/** The application's SchedulerRegistry, if it imports ScheduleModule. */
function findScheduler(moduleRef: ModuleRef): Scheduler | undefined {
  const modules = [...moduleRef.get(ModulesContainer, { strict: false }).values()];
  const token = modules.flatMap(({ providers }) => [...providers.keys()]).find(isSchedulerClass);
  if (token === undefined) return undefined;
  warnAboutVersions('@nestjs/schedule');
  return moduleRef.get(token, { strict: false });
}

/** Checks members, because importing the optional package would make a bundler require it. A subclass does not match. */
function isSchedulerClass(token: unknown): boolean {
  const members: readonly (keyof Scheduler)[] = [
    'addInterval',
    'deleteInterval',
    'doesExist',
    'addCronJob',
    'deleteCronJob',
  ];
  return typeof token === 'function' && members.every((member) => Object.hasOwn(token.prototype ?? {}, member));
}
