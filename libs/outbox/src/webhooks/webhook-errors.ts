import { OutboxError } from '../index.js';

/**
 * An argument of a webhook operation is invalid, or the endpoint's state does not allow the operation. Nothing was changed.
 *
 * What to do: show the message to the customer. In a controller, Nest responds with it and status 400.
 */
export class InvalidWebhookRequestError extends OutboxError {
  /** The status with which Nest responds. */
  readonly statusCode: number = 400;

  constructor(message: string, cause?: unknown) {
    super(message, { code: 'WEBHOOK_REQUEST_INVALID', cause });
  }
}

/**
 * The tenant has no endpoint or delivery with this id. One of another tenant is reported in the same way.
 *
 * What to do: use an id from `list()` or `deliveries()`. In a controller, Nest responds with status 404.
 */
export class WebhookNotFoundError extends OutboxError {
  /** The status with which Nest responds. */
  readonly statusCode: number = 404;

  constructor(subject: 'endpoint' | 'delivery') {
    super(`There is no webhook ${subject} with this id.`, { code: 'WEBHOOK_NOT_FOUND' });
  }
}
