import type { DataSource } from 'typeorm';

/** Options of a node-postgres client. */
export type ClientOptions = Readonly<Record<string, unknown>>;

/** What node-postgres resolves from options, a URL and the environment. `password` and `ssl.key` are not enumerable. */
interface ConnectionParameters {
  readonly password?: unknown;
  readonly ssl?: boolean | string | { readonly key?: unknown };
}

interface Pool {
  readonly options: ClientOptions;
  readonly Client: new (options: ClientOptions) => { readonly connectionParameters: ConnectionParameters };
}

/**
 * The options of the replication connection. A URL cannot hold a password function or an `ssl` object, so the DataSource
 * supplies the password and the TLS settings that `url` omits.
 *
 * @returns as `fallback` the URL alone, for a server that does not accept what the DataSource supplied.
 */
export function walConnectionOf(
  dataSource: DataSource,
  url: string | undefined,
): { readonly preferred: ClientOptions; readonly fallback?: ClientOptions } {
  const { options, Client } = (dataSource.driver as unknown as { master: Pool }).master; // TypeORM's pg.Pool
  // pg-pool makes password and ssl non-enumerable, so the spread leaves them out.
  const ofPool = { ...options, password: options.password, ssl: options.ssl };
  const common = { application_name: `${String(options.application_name ?? 'app')}:outbox-wal`, keepAlive: true };
  if (url === undefined) {
    return { preferred: { ...ofPool, statement_timeout: 0, query_timeout: 0, pipeline: false, ...common } };
  }
  const asWritten = { connectionString: url, ...common };
  const given = new Client(asWritten).connectionParameters;
  const inherited = new Client(ofPool).connectionParameters;
  const password = given.password || inherited.password;
  const disablesTls = !given.ssl && /[?&]ssl(mode)?=/.test(url);
  const ssl = disablesTls ? given.ssl : mergeTls(inherited.ssl, given.ssl);
  if (password === given.password && ssl === given.ssl) return { preferred: asWritten };
  return { preferred: { ...given, password, ssl, keepAlive: true }, fallback: asWritten };
}

function mergeTls(inherited: ConnectionParameters['ssl'], given: ConnectionParameters['ssl']): unknown {
  if (!inherited) return given;
  if (!given) return inherited;
  if (typeof inherited !== 'object') return given;
  const own = typeof given === 'object' ? given : {};
  // A URL that asks for TLS keeps its own rule for verifying the server.
  return { ...inherited, rejectUnauthorized: true, ...own, key: own.key ?? inherited.key };
}
