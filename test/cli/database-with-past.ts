import { PartitionService } from 'nestjs-transactional-outbox';
import { expect, onTestFinished } from 'vitest';
import type { Finding } from '../../libs/outbox/src/operations/doctor/finding.js';
import { type OutboxApp, startOutboxApp } from '../support/outbox-app.js';
import { DAY_MS, logEvents, makeDay } from '../support/partitioned-log.js';
import { outboxHere } from './outbox-cli.js';

export const LOGS = ['plain', 'converted with events', 'converted while empty', 'past its first partition'] as const;

/** An application with old delivered events and a retired destination, which is closed after the test. */
export async function startWithPast(log: (typeof LOGS)[number] = 'past its first partition'): Promise<OutboxApp> {
  const app = await startOutboxApp();
  onTestFinished(() => app.close());
  const partitions = app.module.get(PartitionService);
  if (log !== 'converted while empty') await logEvents(app, { daysAgo: 90, delivered: 3 });
  if (log !== 'plain') await partitions.partition();
  if (log === 'past its first partition') {
    // Retention would drop it a week from now at the earliest.
    await app.database.query('drop table if exists outbox_event_legacy');
    await makeDay(app, 40);
    await partitions.maintain({ deliveredForMs: 60 * DAY_MS });
  }
  await logEvents(app, { daysAgo: 40, delivered: 3, pending: 1 });
  await app.database.query("update outbox_delivery set destination = 'retired'");
  const retire = ['retire', 'retired', '--reason', 'removed', '--yes', '--url', app.database.url];
  expect(await outboxHere(retire)).toMatchObject({ code: 0 });
  return app;
}

export async function findingOf(check: string, url: string, ...flags: string[]): Promise<Finding | undefined> {
  const { out } = await outboxHere(['doctor', '--json', '--url', url, ...flags]);
  return JSON.parse(out).findings.find((finding: Finding) => finding.check === check);
}

/** The parts of a message that are in backticks. */
export function quotedIn(message = ''): string[] {
  return message.split('`').filter((_, place) => place % 2 === 1);
}
