import { randomUUID } from 'node:crypto';
import { createTestDatabase, type TestDatabase } from '../../support/database.js';

export const PASSWORD = 'secret';

export interface HostedDatabase {
  /** Connects as the superuser. */
  readonly admin: TestDatabase;
  /** Owns the database, and is no superuser. */
  readonly role: string;
  readonly url: string;
}

/** What is created in the schema `provider` hides the catalog's object of that name from the role. */
export async function createHostedDatabase(serverUrl: string): Promise<HostedDatabase> {
  const admin = await createTestDatabase(serverUrl);
  const role = `app_${randomUUID().slice(0, 8)}`;
  const url = new URL(admin.url);
  await admin.query(`create role ${role} login password '${PASSWORD}';
    alter database ${url.pathname.slice(1)} owner to ${role};
    create schema provider; grant usage on schema provider to ${role};
    alter role ${role} set search_path = public, provider, pg_catalog`);
  url.username = role;
  url.password = PASSWORD;
  return { admin, role, url: url.href };
}

/** Aurora at its default `wal_level`, and stricter: every function that reveals the WAL or the control file fails. */
export async function rejectWalFunctions({ admin }: HostedDatabase): Promise<void> {
  const functions = [
    'pg_current_wal_lsn() returns pg_lsn',
    'pg_current_wal_insert_lsn() returns pg_lsn',
    'pg_current_wal_flush_lsn() returns pg_lsn',
    'pg_last_wal_replay_lsn() returns pg_lsn',
    'pg_logical_emit_message(boolean, text, text) returns pg_lsn',
    'pg_control_system(out system_identifier bigint, out pg_control_version int)',
  ];
  for (const signature of functions) {
    await admin.query(`create function provider.${signature} language plpgsql
      as $$ begin raise 'wal_level must be set to ''logical''' using errcode = '55000'; end $$`);
  }
}

/** RDS: the role can replicate, but the catalog shows only its membership in `rds_replication`. */
export async function grantRdsReplication({ admin, role }: HostedDatabase): Promise<void> {
  await createRoles(admin, 'rds_replication');
  await admin.query(`grant rds_replication to ${role}; alter role ${role} replication;
    create view provider.pg_roles as
      select oid, rolname, rolsuper, rolcanlogin, rolbypassrls, false as rolreplication from pg_catalog.pg_roles;
    grant select on provider.pg_roles to ${role}`);
}

/** Supabase: the roles of the Data API get every new table and sequence in `public`. */
export async function grantToApiRoles({ admin, role }: HostedDatabase): Promise<void> {
  await createRoles(admin, 'anon', 'authenticated');
  await admin.query(`grant usage on schema public to anon, authenticated;
    alter default privileges for role ${role} in schema public grant all on tables to anon, authenticated;
    alter default privileges for role ${role} in schema public grant all on sequences to anon, authenticated`);
}

async function createRoles(admin: TestDatabase, ...roles: readonly string[]): Promise<void> {
  for (const role of roles) {
    const existing = await admin.query('select from pg_roles where rolname = $1', [role]);
    if (existing.length === 0) await admin.query(`create role ${role} nologin noinherit`);
  }
}
