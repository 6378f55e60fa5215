export { InboxHealthIndicator } from './inbox-health.indicator.js';
export { OutboxHealthIndicator } from './outbox-health.indicator.js';
