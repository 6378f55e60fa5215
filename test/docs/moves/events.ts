// Stands for the event classes of the reader's application.
export { OrderCancelled, OrderPaid, OrderPlaced } from 'order-events';
