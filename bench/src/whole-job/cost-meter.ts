import type { EventEmitter } from 'node:events';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import type { Socket } from 'node:net';

export interface Cost {
  /** Statements that are sent before the first of them has a response share one round trip. */
  readonly roundTrips: number;
  /** Includes BEGIN and COMMIT. */
  readonly statements: number;
  readonly nodeUs: number;
  /** CPU time of this process's backends. Zero unless the server runs on the same Linux machine. */
  readonly postgresUs: number;
}

/** Measures what all PostgreSQL connections of this process cost. Create it before the first one is opened. */
export class CostMeter {
  private roundTrips = 0;
  private statements = 0;
  private nodeCpu = process.cpuUsage();
  /** By process id: the CPU time at the last reset. */
  private readonly backends = new Map<number, number>();
  /** By connection: the bytes that it had sent when it last became idle, outside a transaction. */
  private readonly idleAt = new Map<Socket, number | undefined>();

  constructor() {
    const watch = this.watch.bind(this);
    // TypeORM and the job queues can load different copies of node-postgres.
    const copies = ['typeorm', 'graphile-worker', 'pg-boss'].map((user) =>
      createRequire(import.meta.resolve(user))('pg'),
    );
    for (const { Connection } of new Set(copies)) {
      const { attachListeners } = Connection.prototype;
      Connection.prototype.attachListeners = function (this: EventEmitter, socket: Socket): void {
        watch(this, socket);
        attachListeners.call(this, socket);
      };
    }
  }

  /** Whether no connection is opening, in a transaction, or waiting for a response. */
  isQuiet(): boolean {
    return [...this.idleAt].every(([socket, bytes]) => socket.bytesWritten === bytes);
  }

  reset(): void {
    for (const pid of this.backends.keys()) this.backends.set(pid, backendCpuUs(pid));
    this.roundTrips = 0;
    this.statements = 0;
    this.nodeCpu = process.cpuUsage();
  }

  /** The cost since the last reset, divided by the number of events. */
  perEvent(events: number): Cost {
    const { user, system } = process.cpuUsage(this.nodeCpu);
    let postgresUs = 0;
    for (const [pid, beforeUs] of this.backends) postgresUs += Math.max(0, backendCpuUs(pid) - beforeUs);
    return {
      roundTrips: this.roundTrips / events,
      statements: this.statements / events,
      nodeUs: (user + system) / events,
      postgresUs: postgresUs / events,
    };
  }

  private watch(connection: EventEmitter, socket: Socket): void {
    this.idleAt.set(socket, undefined);
    socket.once('close', () => this.idleAt.delete(socket));
    connection.on('readyForQuery', ({ status }: { status: string }) => {
      this.idleAt.set(socket, status === 'I' ? socket.bytesWritten : undefined);
    });
    let answeredBytes = 0;
    socket.on('data', () => {
      const { bytesWritten } = socket;
      if (bytesWritten > answeredBytes) this.roundTrips += 1;
      answeredBytes = bytesWritten;
    });
    connection.on('commandComplete', () => {
      this.statements += 1;
    });
    connection.once('backendKeyData', ({ processID }: { processID: number }) => {
      this.backends.set(processID, 0);
      socket.once('close', () => this.backends.delete(processID));
    });
  }
}

function backendCpuUs(pid: number): number {
  try {
    if (!readFileSync(`/proc/${pid}/comm`, 'utf8').startsWith('postgres')) return 0;
    return Number.parseInt(readFileSync(`/proc/${pid}/schedstat`, 'utf8'), 10) / 1000;
  } catch {
    return 0; // the backend has ended, or is not visible from here
  }
}
