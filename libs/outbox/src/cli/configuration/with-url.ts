import type { DataSourceOptions } from 'typeorm';

/** Options of TypeORM and node-postgres that select a server or a database. */
const ADDRESS = new Set(['replication', 'connectionString', 'stream', 'host', 'port', 'database']);

/** The configured options with `url` as their only address. Other settings, such as TLS, remain. */
export function withUrl(configured: DataSourceOptions | undefined, url: string): DataSourceOptions {
  if (configured?.type !== 'postgres') return { type: 'postgres', url };
  const settings = withoutAddress({ ...configured, ...configured.replication?.master });
  return { ...settings, extra: withoutAddress(configured.extra ?? {}), type: 'postgres', url };
}

function withoutAddress(options: object): object {
  return Object.fromEntries(Object.entries(options).filter(([name]) => !ADDRESS.has(name)));
}
