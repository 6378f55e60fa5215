import { Module } from '@nestjs/common';
import { SHUTDOWN_MODULES } from '../../core/support/runtime/shutdown.module.js';
import { ShutdownOrder } from '../../core/support/runtime/shutdown-order.js';
import { CrashGuard } from './crash-guard.js';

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
