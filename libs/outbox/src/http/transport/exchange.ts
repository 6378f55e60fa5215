import type { Agent, Dispatcher } from 'undici';
import type { HttpResponseHead } from './response-outcome.js';

interface PostRequest {
  readonly url: URL;
  readonly headers: Record<string, string>;
  readonly body: Buffer;
}

interface ExchangeLimits {
  readonly timeoutMs: number;
  readonly maxResponseBytes: number;
}

/** How much of a response's body is kept. */
const RESPONSE_START_BYTES = 16_384;

/** A step towards an open connection. Connector explains each. */
export type ConnectionPhase = 'lookup' | 'proxy' | 'connect' | 'tls';

/** Why an exchange ended. */
export type Ending =
  | { readonly kind: 'complete' }
  | { readonly kind: 'timeout' }
  | { readonly kind: 'aborted' }
  | { readonly kind: 'too-long' }
  | { readonly kind: 'failed'; readonly error: unknown };

export interface ExchangeResult {
  /** False: not one byte of the request left this process. True: the receiver may have all of it. */
  readonly wasSent: boolean;
  /** The status and headers, if they were received. */
  readonly head: HttpResponseHead | undefined;
  readonly bodyStart: Buffer;
  readonly ending: Ending;
}

/**
 * One POST within one deadline. Never rejects. Once it has resolved nothing more is sent: a request that still waits
 * for a connection is dropped when it gets one, and a socket in use is destroyed unless the response was complete.
 */
export function exchange(
  agent: Agent,
  request: PostRequest,
  limits: ExchangeLimits,
  signals: readonly AbortSignal[],
): Promise<ExchangeResult> {
  return new Promise((resolve) => {
    const run = new ExchangeRun(limits, (result) => {
      clearTimeout(timer);
      for (const signal of signals) signal.removeEventListener('abort', abort);
      resolve(result);
    });
    const abort = (): void => {
      const isTimeOver = signals.some((signal) => signal.aborted && isTimeout(signal.reason));
      run.stop({ kind: isTimeOver ? 'timeout' : 'aborted' });
    };
    const timer = setTimeout(() => run.stop({ kind: 'timeout' }), limits.timeoutMs);
    // Avoid AbortSignal.any: on Node 20, a long-lived signal retains every signal that was derived from it.
    for (const signal of signals) signal.addEventListener('abort', abort);
    if (signals.some((signal) => signal.aborted)) return abort();
    const { url, headers, body } = request;
    agent.dispatch({ origin: url.origin, path: `${url.pathname}${url.search}`, method: 'POST', headers, body }, run);
  });
}

/** Whether this is the abort reason of `AbortSignal.timeout`. */
export function isTimeout(reason: unknown): boolean {
  return reason instanceof DOMException && reason.name === 'TimeoutError';
}

class ExchangeRun implements Dispatcher.DispatchHandler {
  #controller: Dispatcher.DispatchController | undefined;
  #head: HttpResponseHead | undefined;
  readonly #keptChunks: Buffer[] = [];
  #bodyBytes = 0;
  #isOver = false;

  constructor(
    private readonly limits: ExchangeLimits,
    private readonly finish: (result: ExchangeResult) => void,
  ) {}

  /** Called in the moment before the first byte is written to a connected socket. */
  onRequestStart(controller: Dispatcher.DispatchController): void {
    if (this.#isOver) controller.abort(exchangeOver());
    else this.#controller = controller;
  }

  onResponseStart(_: Dispatcher.DispatchController, status: number, headers: HttpResponseHead['headers']): void {
    // Interim responses (1xx) precede the final response.
    if (status >= 200) this.#head = { status, headers };
  }

  onResponseData(_: Dispatcher.DispatchController, chunk: Buffer): void {
    const room = Math.min(RESPONSE_START_BYTES, this.limits.maxResponseBytes) - this.#bodyBytes;
    // Copied, because a small chunk would retain the socket's whole buffer.
    if (room > 0) this.#keptChunks.push(Buffer.from(chunk.subarray(0, room)));
    this.#bodyBytes += chunk.length;
    if (this.#bodyBytes > this.limits.maxResponseBytes) this.stop({ kind: 'too-long' });
  }

  onResponseEnd(): void {
    this.#end({ kind: 'complete' });
  }

  onResponseError(_: Dispatcher.DispatchController, error: unknown): void {
    this.#end({ kind: 'failed', error });
  }

  stop(ending: Ending): void {
    this.#end(ending);
    this.#controller?.abort(exchangeOver());
  }

  #end(ending: Ending): void {
    if (this.#isOver) return;
    this.#isOver = true;
    const bodyStart = Buffer.concat(this.#keptChunks);
    this.finish({ wasSent: this.#controller !== undefined, head: this.#head, bodyStart, ending });
  }
}

/** The abort reason for undici. It is never reported, because the result has already been returned. */
function exchangeOver(): Error {
  return new Error('the exchange is over');
}
