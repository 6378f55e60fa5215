/** A connected client of node-postgres, or one that a pool lent. */
export interface PostgresConnection {
  /** The process id that the server or pooler reported in the handshake. */
  readonly processID?: number | null;
  /** The result has no `rows` if the application's wrapper has added a statement. That counts as a pooler. */
  query(text: string): Promise<{ readonly rows?: readonly Readonly<Record<string, unknown>>[] }>;
}

/**
 * Detects a pooler such as PgBouncer in one round trip: the process id of the handshake differs from that of the
 * backend. Returns false for pg-native, which has no process id.
 *
 * In PgBouncer's transaction mode, LISTEN, `set` and (before 1.21) named statements do not work. They do in session
 * mode, but this check cannot tell the modes apart.
 */
export async function detectPooler(connection: PostgresConnection): Promise<boolean> {
  const { rows } = await connection.query('select pg_backend_pid()::text as pid');
  return typeof connection.processID === 'number' && connection.processID !== Number(rows?.[0]?.pid);
}
