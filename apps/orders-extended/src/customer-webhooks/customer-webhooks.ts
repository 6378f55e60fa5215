import { Body, Controller, Delete, type DynamicModule, Get, Module, Param, Post } from '@nestjs/common';
import {
  type WebhookDelivery,
  type WebhookDeliveryDetails,
  type WebhookEndpoint,
  type WebhookEndpointFields,
  WebhookEndpoints,
  WebhooksModule,
  webhook,
} from 'nestjs-transactional-outbox/webhooks';
import { OrderPlaced } from 'order-events';
import type { Environment } from '../environment.js';

/** The sample has no login. A real application takes the customer from the authenticated request, not from the path. */
@Controller('customers/:customer/webhooks')
class CustomerWebhooksController {
  constructor(private readonly endpoints: WebhookEndpoints) {}

  @Post()
  create(@Param('customer') customer: string, @Body() fields: WebhookEndpointFields): Promise<WebhookEndpoint> {
    return this.endpoints.of(customer).create(fields);
  }

  @Get()
  list(@Param('customer') customer: string): Promise<WebhookEndpoint[]> {
    return this.endpoints.of(customer).list();
  }

  @Get(':id/deliveries')
  async deliveries(@Param('customer') customer: string, @Param('id') id: string): Promise<WebhookDelivery[]> {
    return (await this.endpoints.of(customer).deliveries(id)).deliveries;
  }

  @Get(':id/deliveries/:deliveryId')
  delivery(
    @Param('customer') customer: string,
    @Param('id') id: string,
    @Param('deliveryId') deliveryId: string,
  ): Promise<WebhookDeliveryDetails> {
    return this.endpoints.of(customer).delivery(id, deliveryId);
  }

  @Delete(':id')
  delete(@Param('customer') customer: string, @Param('id') id: string): Promise<void> {
    return this.endpoints.of(customer).delete(id);
  }
}

@Module({ controllers: [CustomerWebhooksController] })
class CustomerWebhooksModule {}

const orderPlaced = webhook('order.placed', OrderPlaced, ({ customerId, orderId, sku }) =>
  customerId ? { tenant: customerId, data: { orderId, sku } } : undefined,
);

/** The routes exist only if the key is set. In development, an endpoint may be on this machine. */
export function customerWebhooks({ CUSTOMER_WEBHOOK_KEY: key }: Environment): DynamicModule[] {
  if (!key) return [];
  const local = process.env.NODE_ENV === 'development' && {
    allowHttp: true,
    http: { ssrfGuard: { allow: ['127.0.0.1'] } },
  };
  return [
    WebhooksModule.forRoot({ keys: [key], events: [orderPlaced], batch: true, ...local }),
    { module: CustomerWebhooksModule },
  ];
}
