/** processes/whole-job.ts starts each of them. */
export type ShopName =
  | 'listener'
  | 'listener, whole pool'
  | 'listener, no transaction'
  | 'batch listener'
  | 'batch listener, one statement'
  | '@EmitsEvent'
  | 'emit()'
  | 'HTTP'
  | 'NATS'
  | 'inbox route'
  | 'graphile-worker'
  | 'graphile-worker with an inbox'
  | 'pg-boss'
  | 'pg-boss, one statement'
  | 'hand-written'
  | 'hand-written emit'
  | 'hand-written HTTP'
  | 'hand-written NATS';

/** After the name of a side that uses the library, this selects the last release. */
export const OF_LAST_RELEASE = ', last release';

/** This suffix selects the library in the folder BENCH_OTHER_BUILD. */
export const OF_OTHER_BUILD = ', other build';

/** This suffix selects `ordered: false`. */
export const UNORDERED = ', unordered';

export type SideName = `${ShopName}${'' | typeof OF_LAST_RELEASE | typeof OF_OTHER_BUILD | typeof UNORDERED}`;
