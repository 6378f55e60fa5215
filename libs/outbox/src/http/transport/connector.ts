import { isIP, type LookupFunction, type Socket } from 'node:net';
import { addAbortSignal } from 'node:stream';
import type * as undici from 'undici';
import { monotonicMs } from '../../core/support/timing.js';
import type { ConnectionPhase, Ending } from './exchange.js';
import type { ResolvedHttpOptions } from './http-transport-options.js';
import { connectThroughProxy } from './proxy-connector.js';
import { buildConnector } from './undici.js';

type Target = undici.buildConnector.Options;
type Callback = undici.buildConnector.Callback;

interface Progress {
  readonly origin: string;
  phase: ConnectionPhase;
  sinceMs: number;
}

/**
 * Opens the connections of a transport, and knows in which phase each has failed or is waiting:
 *
 * lookup:  the receiver's host name is being resolved.
 * proxy:   the proxy has not accepted our connection, or has rejected our credentials.
 * connect: we, or the proxy, are connecting to the receiver.
 * tls:     the handshake with the receiver is running.
 */
export class Connector {
  readonly #connectSocket: undici.buildConnector.connector;
  readonly #options: ResolvedHttpOptions;
  readonly #closing: AbortSignal;
  /** Oldest first. */
  readonly #opening = new Set<Progress>();
  readonly #phaseByError = new WeakMap<object, ConnectionPhase>();

  constructor(options: ResolvedHttpOptions, closing: AbortSignal) {
    const { timeoutMs, lookup, secureContext, proxy } = options;
    this.#options = options;
    this.#closing = closing;
    const socketOptions = {
      timeout: timeoutMs,
      ...(lookup && { lookup: neverSynchronous(lookup) }),
      ...(secureContext && { secureContext }),
      ...(proxy && { maxCachedSessions: 0 }),
    };
    this.#connectSocket = buildConnector(socketOptions);
  }

  connect(target: Target, callback: Callback): void {
    const progress: Progress = {
      origin: `${target.protocol}//${target.host}`,
      phase: isIP(target.hostname) === 0 ? 'lookup' : 'connect',
      sinceMs: monotonicMs(),
    };
    const enter = (phase: ConnectionPhase): void => {
      if (phase !== progress.phase) progress.sinceMs = monotonicMs();
      progress.phase = phase;
    };
    this.#open(target, enter, (...result) => {
      const [error] = result;
      this.#opening.delete(progress);
      if (error) this.#phaseByError.set(Object(error), progress.phase);
      callback(...result);
    });
    this.#opening.add(progress);
  }

  /** The phase that kept a request from being sent. Undefined if it only waited for a free connection, or for several phases. */
  findBlockingPhase(origin: string, ending: Ending, waitedMs: number): ConnectionPhase | undefined {
    if (ending.kind === 'failed') return this.#phaseByError.get(Object(ending.error));
    const oldest = [...this.#opening].find((progress) => progress.origin === origin);
    // A name server that responds just before the deadline must not put the blame on the proxy.
    return oldest !== undefined && monotonicMs() - oldest.sinceMs >= waitedMs / 2 ? oldest.phase : undefined;
  }

  #open(target: Target, enter: (phase: ConnectionPhase) => void, callback: Callback): void {
    const { proxy } = this.#options;
    if (proxy === undefined) {
      const socket = this.#openSocket(target, callback);
      socket.once('lookup', (error) => enter(error ? 'lookup' : 'connect'));
      socket.once('connect', () => enter('tls'));
      return;
    }
    connectThroughProxy(proxy, target, { ...this.#options, enter }, this.#closing)
      .then((httpSocket) => {
        if (target.protocol !== 'https:') return callback(null, httpSocket);
        enter('tls');
        this.#openSocket({ ...target, httpSocket }, callback);
      })
      .catch((error: Error) => callback(error, null));
  }

  /**
   * Opens a socket that close() ends even while it is connecting. The socket's own `signal` option would leave a listener
   * on the signal, and with it the closed socket in memory.
   */
  #openSocket(target: Target, callback: Callback): Socket {
    // undici returns the socket, although its declarations do not say so.
    const socket = this.#connectSocket(target, callback) as unknown as Socket;
    return addAbortSignal(this.#closing, socket);
  }
}

/** The socket would emit the result of a synchronous lookup before anything can listen. */
function neverSynchronous(lookup: LookupFunction): LookupFunction {
  return (hostname, options, callback) =>
    lookup(hostname, options, (...result) => process.nextTick(callback, ...result));
}
