export { OrderCancelled, OrderPaid, OrderPlaced } from 'orders-app/orders/orders.events.js';
