import { defaultIfEmpty, finalize, isObservable, map, of } from 'rxjs';

type Handler = (...args: unknown[]) => Promise<unknown>;

/** The member of Nest's `Server` that receives each handler, complete with its guards and filters. */
export interface ReplyingServer {
  addHandler(pattern: unknown, handler: Handler, isEventHandler?: boolean, extras?: unknown): void;
}

interface OpenRequest {
  /** The method has its own filter, which may report success deliberately. */
  readonly trustsFilter: boolean;
  /** Settles the message if it has not reached the inbox. Never rejects. */
  release(): void;
}

/** Requests to `@MessagePattern` handlers that have not been processed, by their context. */
const OPEN = new WeakMap<object, OpenRequest>();
const NOT_PROCESSED = {
  status: 'error',
  message: 'The event was not processed, and a filter or interceptor discarded the cause.',
};

export function openRequest(message: object, request: OpenRequest): void {
  OPEN.set(message, request);
}

export function closeRequest(message: object): void {
  OPEN.delete(message);
}

/** A sender treats any reply as delivered, so the reply to an unprocessed event is turned into an error. */
export function superviseReplies(server: ReplyingServer): void {
  const addHandler = server.addHandler.bind(server);
  server.addHandler = (pattern, handler, isEventHandler, extras) =>
    addHandler(pattern, isEventHandler ? handler : withCheckedReply(handler), isEventHandler, extras);
}

function withCheckedReply(handler: Handler): Handler {
  return async (...args) => {
    const message = Object(args[1]);
    const release = (): void => OPEN.get(message)?.release();
    const reply = await Promise.resolve(handler(...args)).catch((error: unknown) => {
      release();
      throw error;
    });
    if (!OPEN.has(message)) return reply;
    return (isObservable(reply) ? reply : of(reply)).pipe(
      defaultIfEmpty(undefined),
      map((value) => {
        if (OPEN.get(message)?.trustsFilter === false) throw value || NOT_PROCESSED;
        return value;
      }),
      finalize(release),
    );
  };
}
