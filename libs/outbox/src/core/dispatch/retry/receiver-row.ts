import type { OutboxNames } from '../../database/table-names.js';

/** The table of a receiver's row. The columns for the circuit breaker and the failures are the same in both. */
export type ReceiverTable = 'destination' | 'receiver';

export const RECEIVER_KEY = { destination: 'text', receiver: 'text' } as const;

/** An `update` of one receiver's row, which has the alias `t`. It locks that row. */
export function updateReceiver(
  names: OutboxNames,
  table: ReceiverTable,
  key: Readonly<Record<keyof typeof RECEIVER_KEY, string>>,
  assignments: string,
): string {
  return `update ${names[table]} t
set ${assignments}
where t.destination = ${key.destination} and ${table === 'receiver' ? 't.receiver' : "''"} = ${key.receiver}`;
}
