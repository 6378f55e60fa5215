export { DurableHandler } from './durable-handler.decorator.js';
export { type CommitOptions, type CommittableAggregate, OutboxEventPublisher } from './outbox-event-publisher.js';
