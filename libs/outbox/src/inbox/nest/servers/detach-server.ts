import { runDetached, runIsolated } from '../../../runtime/index.js';
import type { ReplyingServer } from './request-replies.js';

/** The member of Nest's `Server` that connects to the broker. */
export interface ListeningServer extends ReplyingServer {
  listen(...args: unknown[]): unknown;
}

/**
 * Keeps the async context of the startup, and that of one message, from other messages. A message keeps the context in which
 * its client delivers it, because tracing libraries put its span there.
 */
export function detachServer(server: ListeningServer): void {
  const listen = server.listen.bind(server);
  server.listen = (...args) => runDetached(() => listen(...args));

  const apply = (handler: (...args: unknown[]) => unknown, self: unknown, args: unknown[]): unknown =>
    runIsolated(() => handler.apply(self, args));
  const addHandler = server.addHandler.bind(server);
  // A proxy, because Nest links the handlers of a pattern through a property of the function.
  server.addHandler = (pattern, handler, isEventHandler, extras) =>
    addHandler(pattern, new Proxy<typeof handler>(handler, { apply }), isEventHandler, extras);
}
