import type { WebhookDelivery } from 'nestjs-transactional-outbox/webhooks';
import { expect, it, onTestFinished } from 'vitest';
import { createTestDatabase, type TestDatabase } from '../../support/database.js';
import { eventually } from '../../support/eventually.js';
import { startRecordingServer } from '../../support/recording-server.js';
import { LAST_RELEASE } from '../versions.js';
import { BillingProcess } from './billing-process.js';
import { Customers, type Endpoint } from './customers.js';
import { installPrograms, PATIENT, runMigrations, type Version } from './programs.js';

/** Every process keeps paying invoices of these tenants. */
const BUSY_TENANTS = ['acme', 'globex', 'initech'];
const TIME_LIMIT = { timeout: 600_000 };

let database: TestDatabase;
let customers: Customers;
let programs: Record<Version, string>;

it(
  'the last release loses no event or webhook in a rolling upgrade, a rollback and another upgrade',
  TIME_LIMIT,
  async () => {
    await setUp();

    // Old only. Both versions send an endpoint's headers, so busy endpoints have them.
    const original = await start('old', { migrationsRun: true });
    const acme = await customers.register(original, 'acme', 'a key that the old version sealed');
    const globex = await customers.register(original, 'globex');
    await expectTraffic('old only', original);
    const failedBeforeUpgrade = await failUnder(original, acme);

    // Any new migrations run beside the old version.
    await runMigrations(database.url);
    await expectTraffic('after the migration', original);

    // Old and new.
    const upgraded = await start('new', { migrationsRun: false });
    const initech = await customers.register(upgraded, 'initech', 'a key that the new version sealed');
    await customers.rotateSecret(upgraded, acme);
    await customers.rotateSecret(original, initech);
    await expectTraffic('during the upgrade', original, upgraded);

    // New only.
    await original.stop();
    await failedBeforeUpgrade.expectRetriedBy(upgraded);
    await failedBeforeUpgrade.expectAttemptsLoggedIn(upgraded);
    await customers.rotateSecret(upgraded, globex);
    await expectTraffic('new only', upgraded);
    const failedBeforeRollback = await failUnder(upgraded, initech);

    // The rollback. The old version starts on the new schema.
    const rolledBack = await start('old', { migrationsRun: true });
    await expectTraffic('during the rollback', upgraded, rolledBack);
    await upgraded.stop();
    await failedBeforeRollback.expectRetriedBy(rolledBack);
    await failedBeforeRollback.expectAttemptsLoggedIn(rolledBack);
    await expectTraffic('after the rollback', rolledBack);
    const failedAfterRollback = await failUnder(rolledBack, globex);

    // The second upgrade.
    const upgradedAgain = await start('new', { migrationsRun: true });
    await expectTraffic('during the second upgrade', rolledBack, upgradedAgain);
    await rolledBack.stop();
    await failedAfterRollback.expectRetriedBy(upgradedAgain);
    await expectTraffic('after the second upgrade', upgradedAgain);

    await expectNothingLost(upgradedAgain);
    const arrivals = customers.endpoints.flatMap((endpoint) => customers.arrivalsAt(endpoint));
    expect(
      arrivals.filter(({ status }) => status === 401),
      'requests without their header',
    ).toEqual([]);
  },
);

async function setUp(): Promise<void> {
  database = await createTestDatabase();
  onTestFinished(() => database.drop());
  await database.query(`create table invoice (id serial primary key, tenant text not null);
    create table ledger (invoice_id integer not null, version text not null)`);
  const receiver = await startRecordingServer();
  onTestFinished(() => receiver.close());
  customers = new Customers(database, receiver);
  programs = await installPrograms(LAST_RELEASE, 'billing-app.ts');
}

function start(version: Version, { migrationsRun }: { readonly migrationsRun: boolean }): Promise<BillingProcess> {
  const env = { DATABASE: database.url, TENANTS: BUSY_TENANTS.join(), MIGRATE: String(migrationsRun) };
  return BillingProcess.start(version, programs[version], env);
}

/**
 * Waits until each process has booked a new invoice and delivered one to every busy endpoint, so it has used every current
 * secret. Each must then show all accepted messages in the log, whichever version sent them.
 */
async function expectTraffic(phase: string, ...apps: BillingProcess[]): Promise<void> {
  const lastInvoiceId = await customers.lastInvoiceId();
  const busyEndpoints = customers.endpoints.filter(({ tenant }) => BUSY_TENANTS.includes(tenant));
  const running = versionsOf(apps);
  await eventually(async () => {
    for (const endpoint of busyEndpoints) {
      const accepted = customers.acceptedAt(endpoint).filter(({ invoiceId }) => invoiceId > lastInvoiceId);
      expect(versionsOf(accepted), `${phase}: the senders to ${endpoint.path}`).toEqual(running);
    }
    const booked = await database.query('select version from ledger where invoice_id > $1', [lastInvoiceId]);
    expect(versionsOf(booked), `${phase}: the listeners`).toEqual(running);
  }, PATIENT);

  const logs = apps.flatMap((app) => customers.endpoints.map((endpoint) => expectCompleteLog(phase, app, endpoint)));
  await Promise.all(logs);
}

/** Lets the last process empty the queue, and stops it. */
async function expectNothingLost(app: BillingProcess): Promise<void> {
  // A dead letter would stay in the queue.
  await app.stopPaying();
  await eventually(async () => expect(await database.query('table outbox_delivery')).toEqual([]), PATIENT);
  await app.stop();

  const invoices = await database.query('select id from invoice order by id');
  expect(await database.query('select invoice_id as id from ledger order by id')).toEqual(invoices);
  await customers.expectExactlyTheirInvoices();
  customers.expectStableMessages();
  customers.expectValidSignatures();
}

async function expectCompleteLog(phase: string, app: BillingProcess, endpoint: Endpoint): Promise<void> {
  const accepted = customers.acceptedAt(endpoint).map(({ messageId }) => messageId);
  await eventually(async () => {
    const states = new Map((await readLog(app, endpoint)).map(({ id, state }) => [id, state]));
    const missing = accepted.filter((id) => states.get(id) !== 'delivered');
    expect(missing, `${phase}: missing from the ${app.version} version's log of ${endpoint.path}`).toEqual([]);
  }, PATIENT);
}

/** Leaves an event of the listener and a webhook that have failed, and that only the other version can deliver. */
async function failUnder(app: BillingProcess, endpoint: Endpoint) {
  const refusal = customers.refuseNext(endpoint, app.version);
  const invoiceId = await app.pay({ tenant: endpoint.tenant, failsOn: app.version });
  await app.child.waitForLine(new RegExp(`^not booked ${invoiceId}$`), PATIENT.timeoutMs);
  await eventually(() => expect(refusal.messageId).toBeDefined(), PATIENT);

  const expectRetriedBy = (other: BillingProcess): Promise<void> =>
    eventually(async () => {
      const booked = await database.query('select version from ledger where invoice_id = $1', [invoiceId]);
      expect(booked).toEqual([{ version: other.version }]);
      const accepted = customers.acceptedAt(endpoint).find(({ messageId }) => messageId === refusal.messageId);
      expect(accepted?.version).toBe(other.version);
      const logged = (await readLog(other, endpoint)).find(({ id }) => id === refusal.messageId);
      expect(logged?.state).toBe('delivered');
      expect(logged?.failures.map(({ error }) => error)).toContainEqual(expect.stringContaining('responded 500'));
    }, PATIENT);

  /** The log has the attempts of both versions. */
  const expectAttemptsLoggedIn = (other: BillingProcess): Promise<void> =>
    eventually(async () => {
      const { attempts } = await other.call(endpoint.tenant, 'delivery', endpoint.id, String(refusal.messageId));
      const timed = attempts.filter(({ durationMs }) => durationMs !== undefined);
      expect(new Set(timed.map(({ status }) => status))).toEqual(new Set([500, 204]));
    }, PATIENT);
  return { expectRetriedBy, expectAttemptsLoggedIn };
}

async function readLog(app: BillingProcess, { tenant, id }: Endpoint): Promise<WebhookDelivery[]> {
  const log: WebhookDelivery[] = [];
  let after: string | undefined;
  do {
    const { deliveries, next } = await app.call(tenant, 'deliveries', id, { limit: 1000, after });
    log.push(...deliveries);
    after = next;
  } while (after !== undefined);
  return log;
}

function versionsOf(items: readonly { readonly version?: unknown }[]): Set<unknown> {
  return new Set(items.map(({ version }) => version));
}
