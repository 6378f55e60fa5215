import { AsyncLocalStorage } from 'node:async_hooks';
import { type EventHeaders, TRACE_HEADERS } from './envelope.js';

const CORRELATION_ID = 'correlation-id';
const CAUSATION_ID = 'causation-id';
/** The sender chose the received id. One that cannot be stored must not fail the handler's emits. */
const USABLE_ID = /^[^\p{Cc}\p{Cs}]{1,255}$/u;

const causes = new AsyncLocalStorage<{ headers: EventHeaders | undefined }>();

/** Runs the handler of a received event, which is the cause of every event that the handler emits. */
export async function runCausedBy<T>(
  { id, headers }: { readonly id: string; readonly headers?: EventHeaders },
  handler: () => Promise<T>,
): Promise<T> {
  const received = headers?.[CORRELATION_ID];
  const correlationId = typeof received === 'string' && USABLE_ID.test(received) ? received : id;
  const cause: { headers: EventHeaders | undefined } = {
    headers: { [CORRELATION_ID]: correlationId, [CAUSATION_ID]: id },
  };
  try {
    return await causes.run(cause, handler);
  } finally {
    // Timers and connections that the handler created keep its async context.
    cause.headers = undefined;
  }
}

/** The correlation and causation ids for an event that is emitted now; undefined outside a handler. */
export function causationHeaders(): EventHeaders | undefined {
  return causes.getStore()?.headers;
}

/** Whether the library sets this header anew for each event, for its cause or its trace. */
export function isPerEventHeader(name: string): boolean {
  return [CORRELATION_ID, CAUSATION_ID, ...TRACE_HEADERS].includes(name);
}
