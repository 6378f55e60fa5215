import type { Logger } from '@nestjs/common';
import { readTicks } from '../schedule/cron-package.js';

/** A disabled dispatcher creates no cron job, so nothing else would report an expression that cannot be read. */
export async function warnAboutUnreadableSchedule(schedule: string | false, logger: Logger): Promise<void> {
  if (schedule === 'loop' || schedule === false || (await readTicks(schedule)) !== undefined) return;
  logger.warn(
    `Health ignores "dispatcher.schedule", because "${schedule}" cannot be read. Check the cron expression, and that @nestjs/schedule is installed.`,
  );
}
