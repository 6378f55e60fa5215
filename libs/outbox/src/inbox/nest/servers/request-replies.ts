import { catchError, defaultIfEmpty, finalize, isObservable, map, of, throwError } from 'rxjs';
import { NonRetryableError, RetryLaterError } from '../../../errors/index.js';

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

const ERROR_REPLIES = new WeakMap<object, object>();

/** Lets the sender see a handler's retry control, which Nest would report as "Internal server error". */
export function noteRequestError(request: object, error: unknown): void {
  if (!(error instanceof NonRetryableError || error instanceof RetryLaterError)) return;
  const delay = error instanceof RetryLaterError ? { delayMs: error.delayMs } : {};
  ERROR_REPLIES.set(request, { status: 'error', code: error.code, message: error.message, ...delay });
}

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
    const withRetryControl = catchError((error: unknown) => throwError(() => ERROR_REPLIES.get(message) ?? error));
    if (!OPEN.has(message)) return isObservable(reply) ? reply.pipe(withRetryControl) : reply;
    return (isObservable(reply) ? reply : of(reply)).pipe(
      defaultIfEmpty(undefined),
      map((value) => {
        if (OPEN.get(message)?.trustsFilter === false) throw value || NOT_PROCESSED;
        return value;
      }),
      withRetryControl,
      finalize(release),
    );
  };
}
