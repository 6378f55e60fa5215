import { BadRequestException, NotFoundException } from '@nestjs/common';

/**
 * An argument of a webhook operation is invalid, or the endpoint's state does not allow the operation. Nothing was changed.
 *
 * What to do: show the message to the customer. In a controller, Nest responds with it and status 400.
 */
export class InvalidWebhookRequestError extends BadRequestException {
  /** A stable identifier. */
  readonly code = 'WEBHOOK_REQUEST_INVALID';
  /** Always false. */
  readonly retryable = false;

  constructor(message: string, cause?: unknown) {
    super(message, { cause, description: 'Bad Request' });
  }
}

/**
 * The tenant has no endpoint or delivery with this id. One of another tenant is reported in the same way.
 *
 * What to do: use an id from `list()` or `deliveries()`. In a controller, Nest responds with status 404.
 */
export class WebhookNotFoundError extends NotFoundException {
  /** A stable identifier. */
  readonly code = 'WEBHOOK_NOT_FOUND';
  /** Always false. */
  readonly retryable = false;

  constructor(subject: 'endpoint' | 'delivery') {
    super(`There is no webhook ${subject} with this id.`);
  }
}
