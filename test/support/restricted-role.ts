import { randomUUID } from 'node:crypto';
import type { TestDatabase } from './database.js';

/**
 * Runs `use` with the URL of a new role that has every grant on the tables in `public`, less what `restrict` takes away.
 * The role is dropped afterwards.
 */
export async function withRestrictedRole(
  database: TestDatabase,
  restrict: (role: string) => string,
  use: (url: string) => Promise<void>,
): Promise<void> {
  const role = `role_${randomUUID().replaceAll('-', '')}`;
  await database.query(`create role ${role} login password 'secret';
    grant all on all tables in schema public to ${role}; grant all on all sequences in schema public to ${role};
    ${restrict(role)}`);
  try {
    await use(Object.assign(new URL(database.url), { username: role, password: 'secret' }).href);
  } finally {
    await database.query(`drop owned by ${role}; drop role ${role}`);
  }
}
