import {
  Inject,
  Logger,
  Module,
  type OnApplicationBootstrap,
  type OnApplicationShutdown,
  type OnModuleDestroy,
  type Type,
} from '@nestjs/common';
import { ModulesContainer } from '@nestjs/core';
import { runDetached } from './background.js';
import { describeError, logLine } from './log-text.js';

/** Starts the background work of one application after all other modules, and stops it before any of them is destroyed. */
export class ShutdownOrder {
  private readonly starts: (() => void)[] = [];
  private readonly stops: (() => Promise<void>)[] = [];
  private readonly flushes: (() => Promise<void>)[] = [];
  private stopped: Promise<unknown> | undefined;

  /** @param onFault receives the error of a stop, which must not keep the application from closing. */
  constructor(private readonly onFault: (error: unknown) => void) {}

  /** @param start runs after the `onApplicationBootstrap` hooks of all other modules. */
  startLast(start: () => void): void {
    this.starts.push(start);
  }

  startAll(): void {
    for (const start of this.starts.splice(0)) start();
  }

  /** @param stop must start nothing more from the moment that it is called, and resolve within its own deadline. */
  stopFirst(stop: () => Promise<void>): void {
    this.stops.push(stop);
  }

  /** Runs all stops together, once. Never rejects. */
  async stopAll(): Promise<void> {
    this.stopped ??= Promise.all(this.stops.map((stop) => runDetached(stop).catch(this.onFault)));
    await this.stopped;
  }

  /** @param flush runs after the last request, and before TypeORM closes its pool. It needs its own deadline. */
  flushBeforeDisconnect(flush: () => Promise<void>): void {
    this.flushes.push(flush);
  }

  /** Runs all flushes together, once. Never rejects. */
  async flushAll(): Promise<void> {
    await Promise.all(this.flushes.splice(0).map((flush) => flush().catch(this.onFault)));
  }
}

// Nest destroys modules in the order of their distance from the root: version 10 starts with the farthest, and later versions
// with the nearest. An imported module is never certain to be first, and a global one is last. So an otherwise empty module
// is placed at each end of that order, and whichever Nest reaches first stops the library's background work.

function createShutdownOrder(): ShutdownOrder {
  const logger = new Logger('OutboxShutdown');
  return new ShutdownOrder((error) =>
    logger.error(logLine('could not stop background work, continuing', { error: describeError(error) })),
  );
}

@Module({ providers: [{ provide: ShutdownOrder, useFactory: createShutdownOrder }], exports: [ShutdownOrder] })
class OutboxShutdownOrderModule {}

@Module({ imports: [OutboxShutdownOrderModule], exports: [OutboxShutdownOrderModule] })
class OutboxShutdownModule implements OnApplicationBootstrap, OnModuleDestroy, OnApplicationShutdown {
  constructor(
    @Inject(ShutdownOrder) private readonly order: ShutdownOrder,
    @Inject(ModulesContainer) modules: ModulesContainer,
  ) {
    setDistance(modules, OutboxShutdownModule, Number.NEGATIVE_INFINITY);
  }

  /** Every version of Nest starts the nearest module last. */
  onApplicationBootstrap(): void {
    this.order.startAll();
  }

  onModuleDestroy(): Promise<void> {
    return this.order.stopAll();
  }

  onApplicationShutdown(): Promise<void> {
    return this.order.flushAll();
  }
}

@Module({ imports: [OutboxShutdownModule] })
class OutboxShutdownNest10Module implements OnModuleDestroy, OnApplicationShutdown {
  constructor(
    @Inject(ShutdownOrder) private readonly order: ShutdownOrder,
    @Inject(ModulesContainer) modules: ModulesContainer,
  ) {
    setDistance(modules, OutboxShutdownNest10Module, Number.POSITIVE_INFINITY);
  }

  onModuleDestroy(): Promise<void> {
    return this.order.stopAll();
  }

  onApplicationShutdown(): Promise<void> {
    return this.order.flushAll();
  }
}

/** Import these to inject the application's ShutdownOrder. */
export const SHUTDOWN_MODULES: readonly Type[] = [OutboxShutdownModule, OutboxShutdownNest10Module];

/**
 * Nest computes the distances before it creates providers, and sorts the modules afterwards. The module must have no provider
 * of its own, because Nest 12.8 ignores the distance of a module from which a global module injects.
 */
export function setDistance(modules: ModulesContainer, type: Type, distance: number): void {
  for (const module of modules.values()) {
    if (module.metatype === type) module.distance = distance;
  }
}
