import type { HandlerMethod } from '../../../core/inbox/discovery/handler-method.js';
import type { InboxHandlers } from '../../../core/inbox/discovery/inbox-handlers.js';
import { ConfigurationError } from '../../../core/support/errors.js';
import type { RoutedServer } from '../routing/routing-check.js';
import { describeMissingOrder, type UnorderedQueue } from '../unordered-queue.js';

export interface QueueServer extends RoutedServer {
  readonly transportId: unknown;
  /** Set if the server's queue is known to keep no order across processes. */
  readonly unorderedQueue: UnorderedQueue | undefined;
}

/**
 * Refuses the handlers that expect ordered events from a queue that keeps no order.
 *
 * @param servers all servers of the application, so that none of them receives if one is refused.
 * @throws ConfigurationError
 */
export async function refuseMissingOrder(servers: readonly QueueServer[], handlers: InboxHandlers): Promise<void> {
  for (const server of servers) {
    if (server.unorderedQueue === undefined) continue;
    const others = servers.filter((other) => other !== server);
    const methods = await methodsOf(server, others);
    const guarded = methods.map((method) => handlers.require(method));
    const [problem] = describeMissingOrder(server.unorderedQueue, guarded);
    if (problem === undefined) continue;
    // Nest also gives a @MessagePattern handler the events that have no caller.
    const mayBeUnaffected = others.length > 0 || methods.some(({ subscription }) => subscription?.isRequest);
    const note =
      " For a handler that only responds to requests, or is meant for another server, 'arrival-per-process' changes nothing.";
    throw new ConfigurationError(mayBeUnaffected ? problem + note : problem);
  }
}

/** Nest gives a handler to every server. This omits those that name another server's transport, stream, subject or queue. */
async function methodsOf(server: QueueServer, others: readonly QueueServer[]): Promise<HandlerMethod[]> {
  const namesOther = ({ subscription }: HandlerMethod): boolean =>
    ![undefined, server.transportId].includes(subscription?.transportId) &&
    others.some(({ transportId }) => transportId === subscription?.transportId);
  const own: HandlerMethod[] = [];
  for (const { pattern, methods } of server.subscriptions) {
    const [isOwnPlace, ...isOtherPlace] = await Promise.all(
      [server, ...others].map(({ routing }) => routing?.isPlace(pattern)),
    );
    if (isOwnPlace || !isOtherPlace.includes(true)) own.push(...methods.filter((method) => !namesOther(method)));
  }
  return own;
}
