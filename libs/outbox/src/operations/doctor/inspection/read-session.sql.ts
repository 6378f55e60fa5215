/** The session's default schema, whether the server is a standby, and a text that identifies the database among running servers. One row; locks nothing. */
export const READ_SESSION_SQL = `select current_schema() as schema, pg_is_in_recovery() as is_standby,
  format('%s/%s', extract(epoch from pg_postmaster_start_time()), current_database()) as identity`;
