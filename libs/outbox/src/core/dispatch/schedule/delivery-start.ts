import type { Logger } from '@nestjs/common';
import { type LocalNotifier, runDetached } from '../../support/background.js';

const LONGEST_WAIT_MS = 60_000;
/** A hook that has emitted an event may be waiting for its delivery. */
const WAIT_AFTER_EMIT_MS = 10_000;

/**
 * Waits for the steps of Nest's startup, so that a delivery finds what the application's hooks have loaded. No wait is
 * endless: it is overdue after a minute, or ten seconds after the latest event that this process has committed.
 */
export class DeliveryStart {
  private cancel: (() => void) | undefined;
  private start: (() => void) | undefined;

  constructor(
    private readonly emitted: LocalNotifier<string>,
    private readonly logger: Logger,
  ) {}

  /** Logs an error unless `stopWaiting()` is called in time. Nest calls no hook for a connected microservice alone. */
  waitForInit(): void {
    this.whenOverdue(() =>
      this.logger.error(
        'This process delivers no events until the application is initialized. If main.ts calls only startAllMicroservices(), add `await app.init()`.',
      ),
    );
  }

  /** Calls `start` at `hooksEnded()`, or when that is overdue, because a hook may be waiting for a delivery. */
  waitForHooks(start: () => void): void {
    this.whenOverdue(() => {
      this.logger.warn(
        'Delivery starts although an onApplicationBootstrap hook is still running. If that hook waits for a delivery, let it await OutboxDispatcher.drain(). If listeners need what it loads, load that in onModuleInit.',
      );
      start();
    });
    this.start = start;
  }

  hooksEnded(): void {
    const { start } = this;
    this.stopWaiting();
    if (start !== undefined) runDetached(start);
  }

  stopWaiting(): void {
    this.cancel?.();
    this.cancel = undefined;
    this.start = undefined;
  }

  private whenOverdue(act: () => void): void {
    this.stopWaiting();
    const onOverdue = (): void => {
      this.stopWaiting();
      act();
    };
    const after = (ms: number): NodeJS.Timeout => runDetached(() => setTimeout(onOverdue, ms).unref());
    const longest = after(LONGEST_WAIT_MS);
    let afterEmit: NodeJS.Timeout | undefined;
    const unsubscribe = this.emitted.subscribe(() => {
      clearTimeout(afterEmit);
      afterEmit = after(WAIT_AFTER_EMIT_MS);
    });
    this.cancel = () => {
      unsubscribe();
      clearTimeout(longest);
      clearTimeout(afterEmit);
    };
  }
}
