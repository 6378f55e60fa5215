export { InboxHealthIndicator, OutboxHealthIndicator } from './health-indicators.js';
