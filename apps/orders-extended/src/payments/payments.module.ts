import { type DynamicModule, Module } from '@nestjs/common';
import { OrdersModule } from 'orders-app/orders/orders.module.js';
import { PAYMENT_WEBHOOK_SECRET, PaymentsController } from 'orders-app/payments/payments.controller.js';
import type { Environment } from '../environment.js';

@Module({ imports: [OrdersModule], controllers: [PaymentsController] })
class PaymentsModule {}

/** The webhook exists only if its secret is set. */
export function payments({ PAYMENT_WEBHOOK_SECRET: secret }: Environment): DynamicModule[] {
  if (!secret) return [];
  return [{ module: PaymentsModule, providers: [{ provide: PAYMENT_WEBHOOK_SECRET, useValue: secret }] }];
}
