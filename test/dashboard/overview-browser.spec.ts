import { InboxModule } from 'nestjs-transactional-outbox';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { outboxHere } from '../cli/outbox-cli.js';
import { failAtConsumer } from '../operations/search/failed-message.js';
import { mayLackChromium, startChromium } from '../support/chromium.js';
import { step } from '../support/outbox-app.js';
import { card, focusedName, lookAgain, type OpenOptions, openCard, openPage, pallidTexts } from './browser-scene.js';
import { type DashboardApp, startDashboardApp } from './dashboard-app.js';

const SCREENS = [
  { width: 1280, height: 800 },
  { width: 360, height: 640 },
];
const MAIL_ERROR = "Error: Can't send mail - all recipients were rejected: 550 5.4.5 Daily quota exceeded";

describe.skipIf(mayLackChromium)('the overview in Chromium', { timeout: 120_000 }, () => {
  let browser: Browser;
  let page: Page;
  beforeAll(async () => {
    browser = await startChromium();
    page = await browser.newPage();
  });
  afterAll(() => browser?.close());

  const start = async (names: readonly string[] = []): Promise<DashboardApp> => {
    const app = await startDashboardApp({
      destinations: Object.fromEntries(names.map((name) => [name, { transport: new MemoryTransport() }])),
      imports: [InboxModule.forRoot({ allowUnsigned: true, migrate: 'auto' })],
    });
    onTestFinished(async () => {
      await page.goto('about:blank');
      await app.close();
    });
    return app;
  };
  const open = async (app: DashboardApp, options: OpenOptions = {}): Promise<void> => {
    const { faults } = await openPage(page, app, options);
    onTestFinished(() => expect(faults).toEqual([]));
  };
  const names = (): Promise<string[]> =>
    page.getByRole('table', { name: 'Destinations' }).getByRole('button', { expanded: false }).allTextContents();
  const heading = (): Promise<string | null> => page.getByRole('heading', { level: 1 }).textContent();
  const total = (name: string) => page.getByRole('group', { name: 'Totals' }).getByRole('link', { name, exact: true });

  it('names the dead letter that makes a destination lag', async () => {
    const app = await start();
    const [head] = await app.emit(step('a', 1), step('a', 2), step('a', 3));
    await app.database.query('update outbox_delivery set status = 1, holds_key = true where event_id = $1', [head]);
    await app.database.query("update outbox_delivery set created_at = now() - interval '1 hour'");
    await open(app);
    const text = await page.getByRole('table', { name: 'Destinations' }).textContent();
    const [letter] = await app.database.query('select id from outbox_delivery where event_id = $1', [head]);
    expect(text).toContain(`Dead letter ${letter?.id} blocks 2 later events of order a.`);
    expect(text).not.toContain('arrive faster');
  });

  it.each([3, 100])(
    'shows the tabs, the totals and the unhealthy destinations without scrolling, with %i destinations',
    async (size) => {
      const listeners = Array.from({ length: size - 3 }, (_, index) => `listener-with-a-long-name-${index}`);
      const app = await start([...listeners, 'warehouse', 'webhooks']);
      await app.post('destinations/pause', { destination: 'warehouse', by: 'ben', reason: 'it moves' });
      await app.database.query(
        "insert into outbox_destination (destination, failures, last_error) values ('webhooks', 3, 'ECONNREFUSED')",
      );
      for (const screen of SCREENS) {
        await open(app, screen);
        expect((await names()).slice(0, 2)).toEqual(['webhooks', 'warehouse']);
        expect(await names()).toHaveLength(size);
        const tabs = await page.getByRole('navigation').getByRole('link').all();
        expect(tabs).toHaveLength(8);
        for (const part of [...tabs, total('0 Parked'), page.getByRole('row', { name: 'warehouse' })]) {
          const { x = NaN, y = NaN, width = NaN, height = NaN } = (await part.boundingBox()) ?? {};
          expect(x + width).toBeLessThanOrEqual(screen.width);
          expect(y + height).toBeLessThanOrEqual(screen.height);
        }
        expect(await page.evaluate('document.documentElement.scrollWidth <= innerWidth')).toBe(true);
      }
    },
  );

  it('filters destinations, and an expanded row stays expanded and focused when a refresh reorders the list', async () => {
    const app = await start(['billing', 'mail']);
    await open(app);
    const filter = page.getByLabel('Filter destinations');
    await filter.fill(' BILL');
    await lookAgain(page);
    expect(await names()).toEqual(['billing']);
    await filter.fill('unhealthy');
    await page.getByText('No destination matches').waitFor();
    await filter.clear();

    expect(await page.getByRole('img').count()).toBe(0);
    await page.getByRole('row', { name: 'shipping' }).getByText('Healthy').click();
    expect(await card(page, 'shipping').getByRole('img').count()).toBe(2);
    await page.getByRole('button', { name: 'Pause shipping' }).focus();
    await app.post('destinations/pause', { destination: 'shipping', by: 'ben', reason: 'it moves' });
    await lookAgain(page);
    await expect.poll(() => focusedName(page)).toBe('Resume shipping');
    expect(await page.getByRole('row').nth(1).textContent()).toContain('shipping');
    await page.getByRole('button', { name: 'shipping', exact: true }).click();
    await filter.fill('unhealthy');
    expect(await names()).toEqual(['shipping']);
  });

  it('counts scheduled, retrying, dead and parked events, and links to each list', async () => {
    const app = await start();
    const [parked = ''] = await app.emit(step('P', 1));
    const reminders = Array.from({ length: 31 }, (_, index) => step(`S-${index}`, 1));
    await app.outbox.transaction(() => app.outbox.emit(reminders, { delayMs: 3_600_000 }));
    await failAtConsumer(app.database, { consumer: 'stock', id: parked, isParked: true });
    await open(app);
    expect(await heading()).toBe('1 message parked');

    await app.dispatcher.drain();
    const [dead] = await app.emit(...['D', 'R-1', 'R-2'].map((id) => step(id, 1)));
    await app.database.query(
      "update outbox_delivery set attempts = 1, last_error = 'HTTP 500', status = (event_id = $1)::int",
      [dead],
    );
    await open(app, { width: 360, height: 640 });
    await total('1 Dead').waitFor();
    expect(await pallidTexts(page)).toEqual([]);
    for (const [name, list, rows] of [
      ['31 Scheduled', 'Events', 31],
      ['2 Retrying', 'Events', 2],
      ['1 Dead', 'Dead letters', 1],
      ['1 Parked', 'Parked messages', 1],
    ] as const) {
      await total(name).click();
      const table = page.getByRole('table', { name: list, exact: true });
      await expect.poll(() => table.locator('tbody tr').count()).toBe(rows);
      if (list === 'Events') expect((await table.boundingBox())?.y).toBeLessThan(640);
      await page.goBack();
    }

    await open(app, { section: 'events?aggregateId=P' });
    await page
      .getByRole('row', { name: /Delivered shipping.*Parked consumer stock/ })
      .getByText('order.step')
      .click();
    await page.getByRole('region', { name: 'Consumer stock' }).getByText('unknown SKU X-1').waitFor();
  });

  /** Leaves one event pending, two retrying and one dead. */
  const startWithFailures = async (): Promise<DashboardApp> => {
    const app = await start();
    const [pending, dead] = await app.emit(...['P', 'D', 'R-1', 'R-2'].map((id) => step(id, 1)));
    await app.database.query(
      'update outbox_delivery set attempts = 5, last_error = $3, status = (event_id = $2)::int where event_id <> $1',
      [pending, dead, MAIL_ERROR],
    );
    return app;
  };

  it('counts each event in one state, under the same word as `outbox status`, and keeps the JSON', async () => {
    const app = await startWithFailures();
    const status = async (...args: string[]): Promise<string> =>
      (await outboxHere(['status', '--url', app.database.url, ...args])).out;
    const byTitle = (titles: string[] = [], values: string[] = []): object =>
      Object.fromEntries(titles.map((title, index) => [title.toLowerCase(), values[index]]));
    const counts = { pending: '1', retrying: '2', dead: '1' };
    const allCounts = { ...counts, 'in flight': '0', 'expired leases': '0' };

    const [titles, values] = (await status()).split('\n').map((line) => line.split(/ {2,}/));
    expect.soft(byTitle(titles, values)).toMatchObject(allCounts);
    for (const screen of SCREENS) {
      await open(app, screen);
      const texts = (selector: string): Promise<string[]> => page.locator(`${selector}:visible`).allTextContents();
      expect
        .soft(byTitle(await page.locator('th.number').allTextContents(), await texts('td.number')))
        .toMatchObject(counts);
      await openCard(page, 'shipping');
      expect.soft(byTitle(await texts('.figures dt'), await texts('.figures dd'))).toEqual(allCounts);
    }
    const overview = await (await fetch(`${app.url}/api/overview`)).json();
    expect(overview).toMatchObject({ destinations: [{ pending: 3, retrying: 2 }] });
    expect(JSON.parse(await status('--json'))).toMatchObject({ destinations: [{ pending: 3 }] });
  });

  it('shows the end of an error on a phone, in every list', async () => {
    const app = await startWithFailures();
    for (const section of ['', 'failures', 'events', 'dead-letters']) {
      await open(app, { width: 360, height: 640, section });
      const error = page.getByText(MAIL_ERROR).filter({ visible: true }).first();
      expect.soft(await error.evaluate((text) => text.scrollHeight - text.clientHeight), section).toBe(0);
      expect(await page.evaluate('document.documentElement.scrollWidth <= innerWidth')).toBe(true);
    }

    await app.database.query('update outbox_delivery set attempts = 1, status = 0');
    await open(app, { width: 360, height: 640 });
    await page.getByRole('row', { name: 'Healthy' }).getByText(MAIL_ERROR).waitFor();
  });

  it('stops counting scheduled events at 10,000, and does not report that there is nothing to deliver', async () => {
    const app = await start();
    await app.database.query(`insert into outbox_event_scheduled
        (id, due_at, aggregatetype, aggregateid, type, payload, payload_bytes, headers, version, destinations)
      select gen_random_uuid(), now() + '1 day', 'order', n, 'order.noted', '{}', 2, '{}', 1, '{shipping}'
      from generate_series(1, 10050) n`);
    await open(app);
    await total('10,000+ Scheduled').waitFor();
    expect(await page.locator('body').textContent()).not.toContain('Nothing to deliver');
  });

  it('shows a problem with the database and its fix on every tab, until it is fixed', async () => {
    const app = await start();
    await app.database.query('alter table outbox_delivery_archive rename to moved');
    await open(app, { section: 'changes' });
    expect(await heading()).toBe('The database needs attention');
    const alert = page.getByRole('alert').filter({ hasText: /tables are missing.*Run the migrations/ });
    await alert.waitFor();
    await app.database.query('alter table moved rename to outbox_delivery_archive');
    await lookAgain(page);
    await alert.waitFor({ state: 'hidden' });
  });

  it('offers to continue a search that ran out of time', async () => {
    const app = await start();
    const [id = ''] = await app.emit(step('A', 1));
    await app.database.query("update outbox_event set created_at = now() - interval '7 minutes'");
    await open(app, { section: 'events?aggregateId=A&timeBudgetMs=1' });
    await page.getByText(/^No events match since/).waitFor();
    await page.getByRole('link', { name: 'Continue the search' }).click();
    await page.getByText(id).waitFor();
  });
});
