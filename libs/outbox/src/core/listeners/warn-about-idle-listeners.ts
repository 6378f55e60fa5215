import { Logger } from '@nestjs/common';
import type { EventQueue } from '../event/event-queue.js';

/** Warns about `@OnOutboxEvent` methods for which no outbox of the application has an in-process destination. */
export function warnAboutIdleListeners(
  listeners: readonly { readonly consumer: string; readonly where: string }[],
  queues: readonly EventQueue[],
): void {
  const [cause, remedy] =
    queues.length === 0
      ? ['OutboxModule is not imported', 'Import it with']
      : ['OutboxModule has no in-process destination with that name', 'Add to its options'];
  for (const { consumer, where } of listeners) {
    if (queues.some((queue) => queue.delivers(consumer))) continue;
    new Logger('OutboxListeners').warn(
      `${where} listens as "${consumer}", but will receive no events, because ${cause}. ${remedy} listeners: { transport: new InProcessTransport() }.`,
    );
  }
}
