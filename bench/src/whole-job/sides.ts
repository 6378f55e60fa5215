/** processes/whole-job.ts starts each of them. */
export type ShopName =
  | 'listener'
  | 'listener, whole pool'
  | 'listener, no transaction'
  | 'batch listener'
  | 'batch listener, one statement'
  | '@EmitsEvent'
  | 'emit()'
  | 'loop of emits'
  | 'HTTP'
  | 'NATS'
  | 'inbox route'
  | 'graphile-worker'
  | 'graphile-worker with an inbox'
  | 'pg-boss'
  | 'pg-boss, one statement'
  | 'hand-written';

/** After the name of a side that uses the library, this selects the last release. */
export const OF_LAST_RELEASE = ', last release';

/** This suffix selects `ordered: false`. */
export const UNORDERED = ', unordered';

export type SideName = `${ShopName}${'' | typeof OF_LAST_RELEASE | typeof UNORDERED}`;
