import { Controller, Get, Inject, Param, Post, UseGuards } from '@nestjs/common';
import { EventPattern } from '@nestjs/microservices';
import { SchedulerRegistry } from '@nestjs/schedule';
import { createEvent, Inbox, InboxConsumer, InboxEvent, InboxGuard, OutboxService } from 'nestjs-transactional-outbox';
import { OrderPlaced } from './order-placed.event.js';

@Controller()
export class ShopController {
  constructor(
    @Inject(OutboxService) private readonly outbox: OutboxService,
    @Inject(SchedulerRegistry) private readonly scheduler: SchedulerRegistry,
  ) {}

  /** Responds with "placed", or with the error. */
  @Post('orders/:email')
  async place(@Param('email') email: string): Promise<string> {
    const event = createEvent(OrderPlaced, { orderId: email, email });
    return this.outbox.transaction(() => this.outbox.emit(event)).then(() => 'placed', String);
  }

  @Get('cron-jobs')
  cronJobs(): string[] {
    return [...this.scheduler.getCronJobs().keys()];
  }

  @Post('events')
  @Inbox('shipping')
  async onRequest(@InboxEvent(OrderPlaced) _event: OrderPlaced): Promise<void> {
    // The test reads the inbox's table.
  }

  @EventPattern('order.placed')
  @UseGuards(InboxGuard)
  @InboxConsumer('billing')
  async onMessage(@InboxEvent(OrderPlaced) _event: OrderPlaced): Promise<void> {
    // With this handler, the inbox checks the settings of each broker server.
  }
}
