import type { Browser, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { confirm, destinationRow, lookAgain, openPage, pallidTexts } from '../../dashboard/browser-scene.js';
import { mayLackChromium, startChromium } from '../../support/chromium.js';
import { addFailingReceiver } from '../health/failing-receivers.js';
import { startWebhooks, type Webhooks } from './webhooks.js';

describe.skipIf(mayLackChromium)('failing endpoints in Chromium', { timeout: 120_000 }, () => {
  let browser: Browser;
  let page: Page;
  let app: Webhooks;
  const faults: string[][] = [];
  beforeAll(async () => {
    browser = await startChromium();
    page = await browser.newPage();
  });
  beforeEach(async () => {
    app = await startWebhooks();
  });
  afterEach(async () => {
    await page.goto('about:blank');
    await app.close();
    expect(faults.splice(0).flat()).toEqual([]);
  });
  afterAll(() => browser?.close());

  const open = async (section: string): Promise<void> => {
    faults.push((await openPage(page, app, { section })).faults);
  };
  const rows = (hasText: string) => page.getByRole('row').filter({ hasText });

  it('searches events by endpoint, and discards a pending one', async () => {
    await open('events');
    await page.getByLabel('Endpoint').fill('acme');
    await page.getByLabel('State').selectOption('Pending');
    await page.getByRole('button', { name: 'Search' }).click();
    await expect.poll(() => rows('order.step').count()).toBe(1);
    await rows('acmePostponed').getByRole('link', { name: 'order.step' }).click();
    await page.getByRole('link', { name: 'acme', exact: true }).waitFor();
    await page.getByRole('button', { name: 'Discard' }).click();
    await confirm(page, 'Discard');
    await page.getByText('Discarded by anna').waitFor();
    expect(await page.getByRole('button', { name: 'Discard' }).count()).toBe(0);
  });

  it('filters dead letters by endpoint, and discards only those', async () => {
    await open('dead-letters');
    await page.locator('summary', { hasText: 'Filter' }).click();
    await page.getByLabel('Endpoint').fill('globex');
    await page.getByRole('button', { name: 'Filter', exact: true }).click();
    await rows('acmeDead').waitFor({ state: 'detached' });
    await rows('globexDead').getByRole('link', { name: 'globex', exact: true }).waitFor();
    await page.getByRole('button', { name: /^Show dead letter/ }).click();
    await page.getByRole('dialog').getByText('globex', { exact: true }).waitFor();
    await page.keyboard.press('Escape');
    await page.getByRole('button', { name: 'Discard all that match' }).click();
    await page.getByRole('dialog').getByText('with endpoint globex').waitFor();
    await confirm(page, 'Discard');
    expect((await app.events.search({ state: 'dead' })).events).toMatchObject([{ id: app.ids.acmeDead }]);
  });

  it('filters failures by endpoint, and retries the group of one endpoint', async () => {
    await open('failures');
    await rows('acme').first().waitFor();
    await page.locator('summary').click();
    await page.getByLabel('Endpoint').fill('globex');
    await page.getByRole('button', { name: 'Filter', exact: true }).click();
    await expect.poll(() => rows('acme').count()).toBe(0);
    await page.getByRole('button', { name: 'Retry now' }).click();
    await confirm(page, 'Retry now');
    await app.dispatcher.drain();
    expect(app.shipping.accepted.map(({ envelope }) => envelope.id)).toEqual([app.ids.globexRetrying]);
  });

  it('counts the failed events that are in flight or postponed, as the command does', async () => {
    await app.database.query(`delete from outbox_delivery where status = 1;
      update outbox_delivery set lease_owner = 'other', lease_until = now() + interval '1 hour' where not is_postponed`);
    await open('failures');
    await page.getByText('Failed events that are being retried now: 2').waitFor();
    await page.getByText('Failed events that wait for a failing or busy endpoint: 1').waitFor();
    expect(await page.getByText('No failures').count()).toBe(0);
    expect((await app.cli('failures')).out).toContain(
      '2 failed events.\nWaiting for a failing or busy endpoint: 1 failed event.',
    );
  });

  it("distinguishes failing endpoints, unclassified failures and an outage in the destination's row", async () => {
    await addFailingReceiver(app.database, { name: 'acme', failures: 1, delivery: 'postponed' });
    await open('');
    const shipping = destinationRow(page, 'shipping');
    await shipping.getByText('1 endpoint or host is failing: acme').waitFor();

    await app.database.query(`insert into outbox_destination (destination) values ('shipping') on conflict do nothing;
      update outbox_destination set failing_since = now(), failed_count = 5, failures = 1, last_error = 'HTTP 500'`);
    await lookAgain(page);
    await shipping.getByText('Undecided', { exact: true }).waitFor();
    await shipping.getByText('can be an outage or bad events').waitFor();
    await page.getByText('shipping is not accepting events').waitFor();
    expect(await pallidTexts(page)).toEqual([]);

    await app.database.query('update outbox_destination set is_down = true, failures = 0');
    await lookAgain(page);
    await shipping.getByText('Unreachable', { exact: true }).waitFor();
    await shipping.getByText('cannot be reached: HTTP 500').waitFor();
  });
});
