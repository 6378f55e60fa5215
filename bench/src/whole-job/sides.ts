/** processes/whole-job.ts starts each of them. */
export type ShopName =
  | 'listener'
  | 'listener, whole pool'
  | 'listener, no transaction'
  | 'batch listener'
  | 'batch listener, one statement'
  | 'graphile-worker'
  | 'graphile-worker with an inbox'
  | 'pg-boss'
  | 'pg-boss, one statement'
  | 'hand-written';

/** After the name of a listener's side, this selects the library of the last release. */
export const OF_LAST_RELEASE = ', last release';

export type SideName = ShopName | `${ShopName}${typeof OF_LAST_RELEASE}`;
