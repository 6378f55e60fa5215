import { literal } from '../database/sql.js';
import { ConfigurationError } from '../support/errors.js';
import type { Queryable } from './component.js';

const OLDEST_MAJOR = 14;

/** One row with the error's message if the server is too old. */
const FIND_OLD_SERVER_SQL = `select format(${literal(
  `the server runs PostgreSQL %s, but nestjs-transactional-outbox needs ${OLDEST_MAJOR} or later. Upgrade the server.`,
)}, split_part(current_setting('server_version'), ' ', 1)) as message
where current_setting('server_version_num')::int < ${OLDEST_MAJOR * 10_000}`;

/** The same check as a statement of a script. */
export const REFUSE_OLD_SERVER_SQL = `do $$ declare message text := (${FIND_OLD_SERVER_SQL});
begin if message is not null then raise feature_not_supported using message = message; end if; end $$`;

/** @throws ConfigurationError if this PostgreSQL is older than the library supports. */
export async function refuseOldServer(postgres: Queryable): Promise<void> {
  const [old] = (await postgres.query(FIND_OLD_SERVER_SQL)) as { message: string }[]; // the query's only column
  if (old !== undefined) throw new ConfigurationError(old.message);
}
