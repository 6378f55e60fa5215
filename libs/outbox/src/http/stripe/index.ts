export { stripeSource } from './stripe-source.js';
