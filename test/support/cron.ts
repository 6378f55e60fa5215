import { ScheduleModule, SchedulerRegistry } from '@nestjs/schedule';
import type { TestingModule } from '@nestjs/testing';
import { type OutboxApp, type OutboxAppOptions, startOutboxApp } from './outbox-app.js';

/** Once in four years, so that only the test fires the job. */
export const RARELY = '0 0 0 29 2 *';

export const SCHEDULES = ['loop', 'cron'] as const;

export function cronJobOf(module: TestingModule): ReturnType<SchedulerRegistry['getCronJob']> {
  return module.get(SchedulerRegistry).getCronJob('outbox-dispatcher');
}

/** An application that dispatches by itself. A cron job is fired by hand, as often as the loop would poll. */
export async function startOnSchedule(
  schedule: (typeof SCHEDULES)[number],
  { outbox, imports = [], ...options }: OutboxAppOptions,
): Promise<OutboxApp> {
  const dispatcher = { pollIntervalMs: 20, ...outbox?.dispatcher, schedule: schedule === 'cron' ? RARELY : schedule };
  const app = await startOutboxApp({
    ...options,
    outbox: { ...outbox, dispatcher },
    imports: [...imports, ScheduleModule.forRoot()],
  });
  if (schedule === 'loop') return app;
  const job = cronJobOf(app.module);
  const timer = setInterval(() => job.fireOnTick(), dispatcher.pollIntervalMs);
  return {
    ...app,
    close() {
      clearInterval(timer);
      return app.close();
    },
  };
}
