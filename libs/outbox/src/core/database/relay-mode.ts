import type { Relay } from '../config/module-options.js';

// Values of the sequence from which emitters read the relay. They are stored data, and statements rely on their order.
export const POLL = 1;
export const WAL = 2;
export const WAL_ONLY = 3;

/** The name of the relay that a value of the sequence stands for. */
export function relayOfMode(mode: number): Relay {
  if (mode === WAL_ONLY) return 'wal-only';
  return mode === WAL ? 'wal' : 'poll';
}
