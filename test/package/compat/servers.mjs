import { randomBytes } from 'node:crypto';
import { chown, mkdtemp } from 'node:fs/promises';
import { join } from 'node:path';
import pg from 'pg';
import { readBinaries } from '../../../support/embedded-postgres/dist/postgres-binaries.js';
import { PostgresServer } from '../../../support/embedded-postgres/dist/postgres-server.js';
import { findServerAccount } from '../../../support/embedded-postgres/dist/server-account.js';

/** One PostgreSQL for each major version that a row asks for, started when it is first asked for. */
export class Servers {
  servers = new Map();

  databases = [];

  /** @param localUrl a running server to use for every version instead. */
  constructor(folder, localUrl) {
    this.folder = folder;
    this.localUrl = localUrl;
  }

  /** @returns the URL of an empty database on a server of this major version. */
  async createDatabase(major) {
    if (!this.localUrl && !this.servers.has(major)) this.servers.set(major, await this.start(major));
    const url = new URL(this.localUrl ?? this.servers.get(major).url);
    const name = `compat_${randomBytes(6).toString('hex')}`;
    await query(url.href, `create database ${name}`);
    if (this.localUrl) this.databases.push(name);
    url.pathname = name;
    return url.href;
  }

  async close() {
    for (const name of this.databases) await query(this.localUrl, `drop database ${name} with (force)`);
    for (const server of this.servers.values()) await server.stop();
  }

  async start(major) {
    const account = await findServerAccount();
    const directory = await mkdtemp(join(this.folder, 'data-'));
    if (account !== undefined) await chown(directory, account.uid, account.gid);
    const binaries = await readBinaries(join(this.folder, `postgres-${major}`, 'bin'), account);
    return PostgresServer.start({ directory, account, binaries, settings: {} });
  }
}

export async function query(url, statement) {
  const client = new pg.Client(url);
  await client.connect();
  try {
    return (await client.query(statement)).rows;
  } finally {
    await client.end();
  }
}
