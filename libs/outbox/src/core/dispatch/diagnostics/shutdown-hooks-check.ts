import { Logger, type OnApplicationBootstrap, type OnModuleDestroy } from '@nestjs/common';
import type { ResolvedOptions } from '../../config/resolved-options.js';

/** Many applications register their signal handlers after `listen()`. */
const DELAY_MS = 3000;

/** Warns if a signal would end the process while its dispatcher is delivering. */
export class ShutdownHooksCheck implements OnApplicationBootstrap, OnModuleDestroy {
  private timer: NodeJS.Timeout | undefined;

  constructor(private readonly options: ResolvedOptions) {}

  onApplicationBootstrap(): void {
    const { dispatcher, startUpChecks } = this.options;
    if (!dispatcher.enabled || dispatcher.schedule === false || startUpChecks === 'off' || isTestRun()) return;
    this.timer = setTimeout(warnWithoutSignalHandler, DELAY_MS).unref();
  }

  onModuleDestroy(): void {
    clearTimeout(this.timer);
  }
}

/** Nest's shutdown hooks are signal listeners too. PM2 stops a process with SIGINT. */
function warnWithoutSignalHandler(): void {
  if (process.listenerCount('SIGTERM') + process.listenerCount('SIGINT') > 0) return;
  new Logger('OutboxShutdown').warn(
    'Shutdown hooks are not enabled, so SIGTERM will interrupt deliveries, and they will be repeated. Call app.enableShutdownHooks() in main.ts.',
  );
}

/** Jest and Vitest set NODE_ENV, and Node's test runner sets NODE_TEST_CONTEXT. */
function isTestRun(): boolean {
  return process.env.NODE_ENV === 'test' || process.env.NODE_TEST_CONTEXT !== undefined;
}
