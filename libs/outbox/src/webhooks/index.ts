export type { WebhookDelivery, WebhookDeliveryDetails, WebhookDeliveryQuery } from './delivery-log.js';
export { type WebhookTableOptions, webhookMigrations, webhookSchemaSql } from './endpoint-migration.js';
export type { WebhookEndpoint } from './endpoint-store.js';
export type { WebhookAttempt, WebhookFailureReason } from './webhook-attempt.js';
export {
  TenantWebhooks,
  type WebhookEnableOptions,
  type WebhookEndpointFields,
  WebhookEndpoints,
} from './webhook-endpoints.js';
export { InvalidWebhookRequestError, WebhookNotFoundError } from './webhook-errors.js';
export {
  type Webhook,
  type WebhookContent,
  WebhookEndpointDisabled,
  WebhookEndpointFailing,
  WebhookEndpointRecovered,
  webhook,
} from './webhook-events.js';
export type { WebhooksModuleExtras, WebhooksModuleOptions } from './webhook-options.js';
export { WebhooksModule } from './webhooks.module.js';
