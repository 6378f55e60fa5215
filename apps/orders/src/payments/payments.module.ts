import { type DynamicModule, Module } from '@nestjs/common';
import type { Environment } from '../environment.js';
import { OrdersModule } from '../orders/orders.module.js';
import { PAYMENT_WEBHOOK_SECRET, PaymentsController } from './payments.controller.js';

@Module({ imports: [OrdersModule], controllers: [PaymentsController] })
class PaymentsModule {}

/** The webhook exists only if its secret is set. */
export function payments({ PAYMENT_WEBHOOK_SECRET: secret }: Environment): DynamicModule[] {
  if (!secret) return [];
  return [{ module: PaymentsModule, providers: [{ provide: PAYMENT_WEBHOOK_SECRET, useValue: secret }] }];
}
