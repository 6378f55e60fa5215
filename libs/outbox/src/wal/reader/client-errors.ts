import type { EventEmitter } from 'node:events';

/**
 * Listens to each client of a pg-logical-replication service from its creation. The package listens only after
 * `connect()` resolves, so an error in the last packet of the handshake would end the process. It has no hook for this,
 * hence the accessor on its private field.
 */
export function onClientError(service: object, listener: (error: unknown) => void): void {
  let current: EventEmitter | null = null;
  Object.defineProperty(service, '_client', {
    get: () => current,
    set(client: EventEmitter | null) {
      current = client;
      client?.on('error', listener);
    },
  });
}
