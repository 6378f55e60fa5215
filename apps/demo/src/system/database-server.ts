import { randomBytes } from 'node:crypto';
import { setTimeout as wait } from 'node:timers/promises';
import { startEmbeddedPostgres } from 'embedded-postgres-server';
import pg from 'pg';
import type { Cleanup } from '../cleanup.js';
import { Database } from './database.js';

/** SQLSTATE. */
const OBJECT_IN_USE = '55006';
const READER_ENDS_WITHIN_MS = 10_000;

/** Where the demo's databases are: the server that DATABASE_URL names, or an embedded one that ends with the demo. */
export class DatabaseServer {
  /** Several demos may run on one server. */
  private readonly prefix = `outbox_demo_${randomBytes(4).toString('hex')}`;

  private constructor(
    private readonly adminUrl: string,
    private readonly isOurs: boolean,
    readonly description: string,
    private readonly cleanup: Cleanup,
  ) {}

  static async open(givenUrl: string | undefined, cleanup: Cleanup): Promise<DatabaseServer> {
    if (givenUrl) return DatabaseServer.openGiven(givenUrl, cleanup);
    const server = await startEmbeddedPostgres();
    await cleanup.add('the embedded PostgreSQL', () => server.stop());
    return new DatabaseServer(server.url, true, `embedded, at ${new URL(server.url).host}`, cleanup);
  }

  private static async openGiven(url: string, cleanup: Cleanup): Promise<DatabaseServer> {
    if (!URL.canParse(url))
      throw new Error('DATABASE_URL is not a valid URL; give it as postgres://user:password@host:5432/postgres.');
    const { host } = new URL(url);
    const server = new DatabaseServer(url, false, `external, at ${host}`, cleanup);
    try {
      await server.run('select 1');
    } catch (error) {
      const reason = error instanceof Error && 'code' in error ? error.code : error;
      throw new Error(`the PostgreSQL server in DATABASE_URL, at ${host}, cannot be used (${reason}).`, {
        cause: error,
      });
    }
    return server;
  }

  /** Creates an empty database, which is dropped when the demo ends. */
  async create(purpose: string): Promise<Database> {
    const name = `${this.prefix}_${purpose}`;
    await this.run(`create database ${name}`);
    await this.cleanup.add(`database ${name}`, () => this.drop(name));
    const url = new URL(this.adminUrl);
    url.pathname = `/${name}`;
    const shown = new URL(url);
    if (!this.isOurs) shown.password = '';
    const database = new Database(url.href, shown.href);
    await this.cleanup.add(`connections to ${name}`, () => database.close());
    return database;
  }

  /** @throws Error when the WAL of the server has not what logical replication needs. */
  async requireLogicalWal(): Promise<void> {
    const level = await this.run('show wal_level');
    if (level === 'logical') return;
    throw new Error(
      `--relay wal needs a server with wal_level "logical", but the server in DATABASE_URL has "${level}". Set it in postgresql.conf and restart the server, or unset DATABASE_URL.`,
    );
  }

  /** Waits for who reads its WAL: the server notices a little later that a process has ended, and refuses until then. */
  private async drop(name: string): Promise<void> {
    const deadline = performance.now() + READER_ENDS_WITHIN_MS;
    for (;;) {
      try {
        await this.run(`drop database if exists ${name} with (force)`);
        return;
      } catch (error) {
        const isRead = error instanceof pg.DatabaseError && error.code === OBJECT_IN_USE;
        if (!isRead || performance.now() > deadline) throw error;
        await wait(100);
      }
    }
  }

  /** @returns the first value of its first row, when there is one. */
  private async run(sql: string): Promise<unknown> {
    const client = new pg.Client({ connectionString: this.adminUrl, application_name: 'demo' });
    await client.connect();
    try {
      const { rows } = await client.query<Record<string, unknown>>(sql);
      return Object.values(rows[0] ?? {})[0];
    } finally {
      await client.end();
    }
  }
}
