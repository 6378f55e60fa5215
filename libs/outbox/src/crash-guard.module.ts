import { Module } from '@nestjs/common';
import { CrashGuard } from './inbox/core/crash-guard.js';
import { ShutdownOrder } from './runtime/shutdown-order.js';
import { SHUTDOWN_MODULES } from './shutdown.module.js';

function createCrashGuard(order: ShutdownOrder): CrashGuard {
  const guard = new CrashGuard();
  order.stopFirst(() => guard.stop());
  return guard;
}

/** Gives all inboxes of an application one CrashGuard, because a crash ends them all. */
@Module({
  imports: [...SHUTDOWN_MODULES],
  providers: [{ provide: CrashGuard, useFactory: createCrashGuard, inject: [ShutdownOrder] }],
  exports: [CrashGuard],
})
export class CrashGuardModule {}
