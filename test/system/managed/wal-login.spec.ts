import { execFileSync } from 'node:child_process';
import { chown, mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type EmbeddedPostgres, startEmbeddedPostgres } from 'embedded-postgres-server';
import { DataSource } from 'typeorm';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { findServerAccount } from '../../../support/embedded-postgres/src/server-account.js';
import { eventually } from '../../support/eventually.js';
import { emitSteps, Order, startOutboxApp } from '../../support/outbox-app.js';
import { hasQueued, startWalApp } from '../../support/wal-app.js';
import { cli } from './shop.js';
import { createHostedDatabase, grantRdsReplication, type HostedDatabase, PASSWORD } from './stand-ins.js';
import { startStartupFilter } from './startup-filter.js';

describe('the WAL relay of a member of rds_replication', { timeout: 120_000 }, () => {
  let directory: string;
  let ca: string;
  let server: EmbeddedPostgres;
  let database: HostedDatabase;
  beforeAll(async () => {
    directory = await mkdtemp(join(tmpdir(), 'outbox-tls-'));
    const [cert, key] = [join(directory, 'cert.pem'), join(directory, 'key.pem')];
    const request = 'req -x509 -nodes -newkey rsa:2048 -subj /CN=db -addext subjectAltName=IP:127.0.0.1,DNS:localhost';
    execFileSync('openssl', [...request.split(' '), '-keyout', key, '-out', cert], { stdio: 'ignore' });
    ca = await readFile(cert, 'utf8');
    const account = await findServerAccount();
    if (account !== undefined)
      await Promise.all([directory, cert, key].map((path) => chown(path, account.uid, account.gid)));
    server = await startEmbeddedPostgres({ settings: { ssl: 'on', ssl_cert_file: cert, ssl_key_file: key } });
    database = await createHostedDatabase(server.url);
    await grantRdsReplication(database);
  }, 60_000);
  afterAll(async () => {
    await server.stop();
    await rm(directory, { recursive: true });
  });

  /** As with IAM authentication and the provider's certificate authority. */
  function connect(): Promise<DataSource> {
    const { hostname, port, pathname } = new URL(database.url);
    const place = { host: hostname, port: Number(port), database: pathname.slice(1), username: database.role };
    const password = async (): Promise<string> => PASSWORD;
    return new DataSource({ type: 'postgres', ...place, password, ssl: { ca }, entities: [Order] }).initialize();
  }

  async function expectToRead(connection: string, sender: { readonly ssl: boolean }): Promise<void> {
    const { admin } = database;
    const app = await startWalApp({ database: admin, dataSource: await connect(), outbox: { wal: { connection } } });
    onTestFinished(() => app.close());
    await emitSteps(app, 'a', 1);
    await hasQueued(app, 1);
    expect(await app.dispatcher.drain()).toMatchObject({ delivered: 1 });
    expect(await admin.query('select ssl from pg_stat_replication join pg_stat_ssl using (pid)')).toEqual([sender]);
    expect(await cli(database.url, 'doctor')).toMatchObject({ code: 0 });
  }

  it.each([
    ['', true],
    ['?sslmode=verify-full', true],
    ['?sslmode=disable', false],
  ])(
    "uses the DataSource's password and TLS settings unless wal.connection sets them (query string '%s')",
    (query, ssl) => expectToRead(`${database.url.replace(`:${PASSWORD}@`, '@')}${query}`, { ssl }),
  );

  it("uses wal.connection as written if its server does not accept the DataSource's TLS settings", async () => {
    const plain = await startStartupFilter(database.url, { accepts: ['replication'] });
    onTestFinished(() => plain.close());
    await expectToRead(plain.url, { ssl: false });
  });

  it('names wal.connection when a proxy rejects replication', async () => {
    const proxy = await startStartupFilter(database.url);
    onTestFinished(() => proxy.close());
    const app = await startOutboxApp({ database: { ...database.admin, url: proxy.url }, outbox: { relay: 'wal' } });
    onTestFinished(() => app.close());
    await eventually(async () => expect((await cli(database.url, 'relay status')).out).toContain('wal.connection'), {
      timeoutMs: 45_000,
    });
  });
});
