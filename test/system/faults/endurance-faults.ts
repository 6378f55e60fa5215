import { once } from 'node:events';
import pg from 'pg';
import { vi } from 'vitest';
import { letInAgain, shutOut } from '../../support/database-access.js';
import { closeGate } from './endurance-gate.js';
import { PATIENT } from './endurance-paths.js';
import type { EnduranceSystem } from './endurance-system.js';

export interface Fault {
  readonly name: string;
  strike(system: EnduranceSystem): Promise<unknown>;
  recover?(system: EnduranceSystem): Promise<unknown>;
}

export const FAULTS: readonly Fault[] = [
  {
    name: 'SIGKILL of the dispatchers and listeners',
    strike: ({ processes }) => Promise.all([processes.kill('dispatcher'), processes.kill('listeners')]),
    async recover({ processes, emitter }) {
      await emitter.emitWave();
      // The first replacement dies between its publish and its finalize.
      await processes.launch('dispatcher', { DIES_AFTER: '1' }).exited;
      await Promise.all([processes.start('dispatcher'), processes.start('listeners')]);
    },
  },
  {
    name: 'SIGKILL of the consumers and background routes',
    strike: ({ processes }) => Promise.all([processes.kill('consumer'), processes.kill('route')]),
    recover: ({ processes }) => Promise.all([processes.start('consumer'), processes.start('route')]),
  },
  { name: 'SIGKILL of Redis', strike: ({ broker }) => broker.restart() },
  {
    name: 'crash of PostgreSQL',
    async strike({ databases: { orders } }) {
      // PostgreSQL ends every session and runs crash recovery when one backend is killed.
      const [victim, witness] = [new pg.Client(orders.url), new pg.Client(orders.url)];
      for (const client of [victim, witness]) await client.on('error', () => undefined).connect();
      process.kill((await victim.query('select pg_backend_pid() as pid')).rows[0].pid, 'SIGKILL');
      await once(witness, 'error');
    },
    recover: ({ databases: { orders } }) => vi.waitFor(() => orders.query('select'), PATIENT),
  },
  {
    name: "outage of the receivers' databases",
    async strike({ databases: { orders, billing, shipping }, processes, emitter }) {
      const before = processes.loggedLines('consumer');
      await Promise.all([shutOut(shipping), shutOut(billing, orders.url)]);
      await emitter.emitWave();
      await vi.waitUntil(() => processes.loggedLines('consumer') > before, PATIENT);
    },
    recover: ({ databases: { orders, billing, shipping } }) =>
      Promise.all([letInAgain(shipping), letInAgain(billing, orders.url)]),
  },
];

/** Strikes while the emitter and a handler of every path are running. Emits up to three waves. */
export async function injectFault(system: EnduranceSystem, fault: Fault): Promise<void> {
  const gate = await closeGate(system.databases);
  try {
    await system.emitter.emitWave();
    await gate.untilEveryPathIsInAHandler();
    await Promise.all([system.emitter.emitWave(), fault.strike(system)]);
  } finally {
    await gate.open();
  }
  await fault.recover?.(system);
}
