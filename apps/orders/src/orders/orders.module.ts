import { Module } from '@nestjs/common';
import { TypeOrmModule } from '@nestjs/typeorm';
import { ConfirmationListener } from './confirmation-listener.js';
import { ExpiryListener } from './expiry-listener.js';
import { Order } from './order.entity.js';
import { OrdersController } from './orders.controller.js';
import { OrdersService } from './orders.service.js';
import { StandInMailer } from './stand-in-mailer.js';

@Module({
  imports: [TypeOrmModule.forFeature([Order])],
  controllers: [OrdersController],
  providers: [OrdersService, ExpiryListener, ConfirmationListener, StandInMailer],
  exports: [OrdersService, StandInMailer],
})
export class OrdersModule {}
