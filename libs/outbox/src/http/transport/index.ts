export { TargetRefusedError } from './address-policy.js';
export type { HttpTlsOptions } from './client-tls.js';
export type { PerEvent } from './credentials.js';
export type { HttpAttempt } from './http-attempt.js';
export { HttpTransport } from './http-transport.js';
export type { HttpTransportOptions } from './http-transport-options.js';
export type { HttpResponseHead, HttpResponseHeaders } from './response-outcome.js';
