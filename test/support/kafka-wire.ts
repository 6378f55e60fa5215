import { connect, type Socket } from 'node:net';
import type { ISocketFactory } from 'kafkajs';

const PRODUCE = 0;
const FETCH = 1;
const HEARTBEAT = 12;
const NOT_ENOUGH_REPLICAS_AFTER_APPEND = 20;
const GROUP_AUTHORIZATION_FAILED = 30;

/** Observes the requests of a KafkaJS client, and alters the responses of a real broker. */
export class KafkaWire {
  /** The `acks` of each Produce request so far. */
  readonly acks: number[] = [];
  fetches = 0;
  /** This many of the next Produce requests are stored, but reported as NOT_ENOUGH_REPLICAS_AFTER_APPEND. */
  failuresAfterAppend = 0;
  deniesNextHeartbeat = false;
  readonly #sockets: Socket[] = [];

  readonly socketFactory: ISocketFactory = ({ host, port, onConnect }) => {
    const socket = connect({ host, port }, onConnect);
    this.#sockets.push(socket);
    const apiByCorrelationId = new Map<number, number>();
    const write = socket.write.bind(socket);
    // Size, API key, version, correlation id, client id; for Produce then a null transactional id and acks.
    socket.write = (request: Buffer) => {
      const api = request.readInt16BE(4);
      apiByCorrelationId.set(request.readInt32BE(8), api);
      if (api === PRODUCE) this.acks.push(request.readInt16BE(16 + request.readInt16BE(12)));
      if (api === FETCH) this.fetches += 1;
      return write(request);
    };
    return socket.on('data', (chunk: Buffer) => {
      if (chunk.length >= 14) this.#alter(apiByCorrelationId.get(chunk.readInt32BE(4)), chunk);
    });
  };

  /** The open connections receive nothing until `resume()`. */
  silence(): void {
    for (const socket of this.#sockets) socket.pause();
  }

  resume(): void {
    for (const socket of this.#sockets) socket.resume();
  }

  #alter(api: number | undefined, response: Buffer): void {
    if (api === PRODUCE && this.failuresAfterAppend > 0) {
      this.failuresAfterAppend -= 1;
      // After size, correlation id, topic count, topic, partition count and partition.
      response.writeInt16BE(NOT_ENOUGH_REPLICAS_AFTER_APPEND, 22 + response.readInt16BE(12));
    } else if (api === HEARTBEAT && this.deniesNextHeartbeat) {
      this.deniesNextHeartbeat = false;
      // After size, correlation id and throttle time.
      response.writeInt16BE(GROUP_AUTHORIZATION_FAILED, 12);
    }
  }
}
