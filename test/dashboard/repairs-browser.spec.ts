import { InboxModule } from 'nestjs-transactional-outbox';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { notes } from '../operations/backfill/late-destination.js';
import { byHand } from '../support/by-hand.js';
import { mayLackChromium, startChromium } from '../support/chromium.js';
import { letInAgain, shutOut } from '../support/database-access.js';
import { skippable, step } from '../support/outbox-app.js';
import { confirm, lookAgain, type OpenOptions, openPage } from './browser-scene.js';
import { startDashboardApp } from './dashboard-app.js';

const HOLDS = `status = 1, holds_key = true, attempts = 1, last_error = 'HTTP 422'`;
const RETRYING = `attempts = 1, last_error = 'HTTP 500', available_at = now() + interval '1 hour'`;

describe.skipIf(mayLackChromium)('in the dashboard', { timeout: 120_000 }, () => {
  let browser: Browser;
  let page: Page;
  beforeAll(async () => {
    browser = await startChromium();
    page = await browser.newPage();
  });
  afterAll(() => browser.close());

  async function start() {
    const app = await startDashboardApp({ imports: [InboxModule.forRoot({ migrate: 'auto' })] });
    onTestFinished(() => app.close());
    return {
      ...app,
      open: (section: string, options?: OpenOptions) => openPage(page, app, { section, ...options }),
      change: (ids: readonly unknown[], assignments: string) =>
        app.database.query(`update outbox_delivery set ${assignments} where event_id = any ($1)`, [ids]),
      eventsWhere: async (condition: string) =>
        (await app.database.query(`select event_id from outbox_delivery where ${condition} order by id`)).map(
          ({ event_id }) => event_id,
        ),
    };
  }

  const press = (name: string) => page.getByRole('button', { name, exact: true }).click();
  const dialog = () => page.getByRole('dialog');
  const boxes = () => dialog().getByRole('checkbox').count();
  const nextPage = () => page.getByRole('link', { name: 'Next page' }).click();
  /** The controls and messages that are cut off by the window or by their table. */
  const cutOff = (): Promise<string[]> =>
    page.evaluate(`[...document.querySelectorAll('main button, main a, #said p')].filter((one) => {
      const edge = Math.min(innerWidth, one.closest('table')?.getBoundingClientRect().right ?? innerWidth);
      return one.getBoundingClientRect().right > edge || (one.tagName === 'P' && one.scrollWidth > one.clientWidth);
    }).map((one) => one.textContent)`);

  it('a release is refused if another dead letter blocks the aggregate by then', async () => {
    const app = await start();
    const [shown, next] = await app.emit(step('A', 1), step('A', 2), step('A', 3));
    await app.change([shown], HOLDS);
    await app.open('blocked-aggregates');
    await press('Release order A');
    await app.post('dead-letters/discard', { aggregateId: 'A', atMost: 1, ...byHand });
    await app.change([next], HOLDS);
    await dialog().getByLabel('Your name').fill('anna');
    await dialog().getByLabel('Reason').fill('urgent');
    await press('Release');
    await expect
      .poll(() => page.locator('.problem, #said').allTextContents().then(String))
      .toContain('nothing was changed');
    expect(await app.eventsWhere('status = 1 and holds_key')).toEqual([next]);
  });

  it('an id with outer whitespace is filtered for and released exactly', async () => {
    const app = await start();
    const [plain, padded] = await app.emit(step('S-1', 1), step('S-1 ', 1));
    await app.change([plain, padded], HOLDS);
    await app.open('blocked-aggregates');
    await page
      .getByRole('button', { name: /^Release/ })
      .last()
      .click();
    await confirm(page, 'Release');
    expect(await app.eventsWhere('holds_key')).toEqual([plain]);
    await page.getByText('order "S-1 " released.').waitFor();

    await app.open('events');
    await page.getByLabel('Aggregate id').fill('S-1 ');
    await press('Search');
    await page.getByText(String(padded)).waitFor();
    expect(await page.getByText(String(plain)).count()).toBe(0);
  });

  it('the 105th blocked aggregate is on the next page, and is found by the filter', async () => {
    const app = await start();
    await app.change(await app.emit(...Array.from({ length: 105 }, (_, index) => step(`A-${index + 1}`, 1))), HOLDS);
    await app.open('blocked-aggregates');
    await nextPage();
    await press('Release order A-105');
    await confirm(page, 'Release');
    await page.locator('summary').click();
    await page.getByLabel('Aggregate id').fill('A-104');
    await press('Filter');
    await expect.poll(() => page.getByRole('button', { name: /^Release/ }).count()).toBe(1);
    await page.getByRole('button', { name: 'Release order A-104' }).waitFor();
  });

  it('the 105th parked message and group of failures are on the next page', async () => {
    const app = await start();
    await app.database.query(`insert into processed_events_failed (consumer_name, message_id, last_error, parked_at, source, headers, body)
      select 'stock-' || n, n, 'failed', now(), 'queue', '{}', '' from generate_series(1, 105) n`);
    for (const tab of ['inbox', 'failures']) {
      await app.open(tab);
      await nextPage();
      await expect.poll(() => page.getByRole('button', { name: /^Redrive/ }).count()).toBe(5);
    }
    await app.open('inbox?consumer=stock-105');
    expect(await page.getByRole('button', { name: /^Redrive/ }).count()).toBe(1);
  });

  it.each([
    { isAllowed: false, counted: '1 dead letter' },
    { isAllowed: true, counted: '2 dead letters' },
  ])('a redrive with a stale event counts $counted, and redrives as many', async ({ isAllowed, counted }) => {
    const app = await start();
    const [stale, , other] = await app.emit(skippable('A', 1), skippable('A', 2), ...notes(1));
    await app.change([stale, other], 'status = 1');
    await app.dispatcher.drain();
    await app.open('dead-letters?destination=shipping');
    await press('Redrive all that match');
    await dialog().getByText('Left out: 1 event').waitFor();
    await dialog().getByLabel('Allow out of order').setChecked(isAllowed);
    const text = await dialog().locator('.reach').textContent();
    expect([text, text?.includes('Left out'), await boxes()]).toEqual([
      expect.stringContaining(`redrives ${counted}`),
      !isAllowed,
      1,
    ]);
    await confirm(page, 'Redrive');
    await page.getByText(`${counted} redriven.`).waitFor();
  });

  it('a dead letter that its receiver has refused as stale can be redriven out of order', async () => {
    const app = await start();
    await app.change(await app.emit(step('A', 1)), 'status = 1');
    await app.open('dead-letters?destination=shipping');
    await press('Redrive all that match');
    await dialog().getByLabel('Allow out of order').check();
    await confirm(page, 'Redrive');
    expect(await app.eventsWhere('allows_out_of_order')).toHaveLength(1);
  });

  it('the replay of an early event says what a receiver without an inbox gets, and offers no box', async () => {
    const app = await start();
    const [first] = await app.emit(step('A', 1), step('A', 2), step('A', 3));
    await app.dispatcher.drain();
    await app.open(`events?show=${first}`);
    await page.getByRole('link', { name: 'Replay this event' }).click();
    await page.getByRole('button', { name: 'Replay 1 event' }).click();
    await dialog().getByText('This sends').waitFor();
    expect(await boxes()).toBe(0);
    expect(await dialog().textContent()).toContain('a receiver without an inbox ends with older data');
  });

  it('a replay does not count the discarded event that it leaves out', async () => {
    const app = await start();
    const [stale] = await app.emit(step('A', 1), step('A', 2));
    await app.post('events/discard', { eventId: stale, destination: 'shipping', ...byHand });
    await app.dispatcher.drain();
    await app.open('replay?aggregateId=A&includeDiscarded=true');
    await page.getByRole('button', { name: /^Replay \d/ }).click();
    expect(await dialog().getByText('This sends').textContent()).toContain('sends 1 event');
    await dialog().getByLabel('Allow out of order').check();
    await dialog().getByText('This sends 2 events').waitFor();
    await dialog().getByLabel('Allow out of order').uncheck();
    await confirm(page, 'Replay');
    await page.getByText('1 event queued again.').waitFor();
  });

  it('a retry skips an event that has failed since its dialog opened', async () => {
    const app = await start();
    const [counted, later] = await app.emit(...notes(2));
    await app.change([counted], RETRYING);
    await app.open('failures');
    await press('Retry now');
    await dialog().getByText('backoff of 1 event').waitFor();
    await app.change([later], RETRYING);
    await confirm(page, 'Retry now');
    expect(await app.eventsWhere('available_at > now()')).toEqual([later]);
  });

  it.each([320, 720, 1280])('every action on a blocked aggregate, and its message, fits into %i px', async (width) => {
    const app = await start();
    const id = 'x'.repeat(200);
    const [dead, deferred] = await app.emit(step(id, 1), step('B', 1));
    await app.change([dead], HOLDS);
    await app.change([deferred], `${RETRYING}, holds_key = true`);
    await app.open('blocked-aggregates', { width });
    expect.soft(await cutOff()).toEqual([]);
    await press(`Release order ${id}`);
    await confirm(page, 'Release');
    await page.getByText('released.').waitFor();
    expect(await cutOff()).toEqual([]);
  });

  it('Back closes an open dialog', async () => {
    const app = await start();
    await app.change(await app.emit(step('A', 1)), HOLDS);
    await app.open('failures');
    await page.getByRole('link', { name: 'Blocked aggregates' }).click();
    await press('Release order A');
    await page.goBack();
    await page.getByRole('heading', { name: 'Failures' }).waitFor();
    expect(await page.locator('dialog[open]').count()).toBe(0);
  });

  it('every tab names an outage of the database', async () => {
    const app = await start();
    await app.open('dead-letters');
    await shutOut(app.database);
    onTestFinished(() => letInAgain(app.database));
    await lookAgain(page);
    expect(await page.locator('#results').getByRole('alert').textContent()).toContain('The database is unavailable.');
    for (const path of ['events', 'events/failures', 'blocked-keys', 'inbox', 'operations'])
      expect((await fetch(`${app.url}/api/${path}`)).status, path).toBe(503);
  });

  it.each(['lagging', 'paused'])('the overview links a %s destination to its blocked aggregates', async (status) => {
    const app = await start();
    const [holder] = await app.emit(step('A', 1), step('A', 2));
    await app.change([holder], HOLDS);
    await app.database.query("update outbox_delivery set created_at = now() - interval '1 hour'");
    if (status === 'paused') await app.post('destinations/pause', { destination: 'shipping', ...byHand });
    await app.open('overview');
    const cause = page.locator('.why');
    expect(await cause.textContent()).not.toContain('outbox keys');
    expect(await cause.getByRole('link').count()).toBe(1);
    await cause.getByRole('link', { name: 'blocked aggregates' }).click();
    await page.getByRole('button', { name: 'Release order A' }).waitFor();
  });
});
