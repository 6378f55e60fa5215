/** The ids of version 0.1.0, which remain valid in `--only`, in JSON output and in result files. */
const NAMES: ReadonlyMap<string, string> = new Map([
  ['P1', 'dispatcher-overhead'],
  ['P2', 'peer-throughput'],
  ['P3', 'large-backlog'],
  ['P4', 'publish-latency'],
  ['P5', 'emit-cost'],
  ['P6', 'wake-up-cost'],
  ['P7', 'ordering'],
  ['P8', 'redis-streams'],
  ['P9', 'stale-statistics'],
  ['P10', 'hot-updates'],
  ['P11', 'inbox'],
  ['P12', 'http'],
  ['P13', 'memory'],
  ['P14', 'scale-out'],
  ['P15', 'sizing'],
  ['P16', 'retention'],
  ['P17', 'relays'],
  ['P18', 'relay-load'],
  ['P19', 'hot-aggregate'],
  ['SOAK', 'soak'],
]);

export function nameOf(id: string): string {
  return NAMES.get(id) ?? id;
}

export function numberedIdOf(name: string): string | undefined {
  return [...NAMES].find(([, candidate]) => candidate === name)?.[0];
}
