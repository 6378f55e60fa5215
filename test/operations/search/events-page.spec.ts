import type { Browser, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { confirm, lookAgain, type OpenOptions, openPage, pallidTexts } from '../../dashboard/browser-scene.js';
import { mayLackChromium, startChromium } from '../../support/chromium.js';
import { step } from '../../support/outbox-app.js';
import { type Incident, startIncident } from './incident.js';

describe.skipIf(mayLackChromium)('events and failures in Chromium', { timeout: 120_000 }, () => {
  let browser: Browser;
  let page: Page;
  let app: Incident;
  const faults: string[][] = [];
  beforeAll(async () => {
    browser = await startChromium();
    page = await browser.newPage({ timezoneId: 'Asia/Kolkata' });
  });
  beforeEach(async () => {
    app = await startIncident();
  });
  afterEach(async () => {
    await page.goto('about:blank');
    await app.close();
    expect(faults.splice(0).flat()).toEqual([]);
  });
  afterAll(() => browser?.close());

  const open = async (section: string, options: OpenOptions = {}): Promise<void> => {
    faults.push((await openPage(page, app, { section, ...options })).faults);
  };

  it('an operator can search by aggregate id, follow the link to the blocking event, and retry that event', async () => {
    await open('events?emittedAfter=2020-01-31T10:00:05Z');
    await page.getByLabel('Aggregate id').fill('A-1042');
    await page.getByLabel('State').selectOption('Waiting');
    await page.getByRole('button', { name: 'Search' }).click();
    expect(decodeURIComponent(await page.evaluate('location.hash'))).toBe(
      '#events?aggregateId=A-1042&state=waiting&emittedAfter=2020-01-31T10:00:05.000Z',
    );
    await page.getByRole('link', { name: 'order.step' }).click();
    await page.getByRole('link', { name: 'Show the blocking event' }).click();
    await page.getByText('Attempt 1 failed').waitFor();
    await page.getByRole('button', { name: 'Retry now' }).click();
    await confirm(page, 'Retry now');
    await app.dispatcher.drain();
    await lookAgain(page);
    await page.getByText('Attempt 2 failed').waitFor();
    await page.goBack();
    await page.goBack();
    await page.getByRole('table', { name: 'Events', exact: true }).waitFor();
    expect(await page.getByLabel('Aggregate id').inputValue()).toBe('A-1042');
  });

  it('shows a linked search on the first screen, and names the time zone', async () => {
    await open('events?aggregateId=A-1042');
    await page.setViewportSize({ width: 400, height: 400 });
    await page.reload();
    await page.locator('body[data-ready]').waitFor();
    expect((await page.locator('#section-title').boundingBox())?.y).toBeLessThan(300);
    expect(await page.locator('#freshness').textContent()).toContain('+05:30');
  });

  it('preserves a time from a link or an input field exactly', async () => {
    const berlin = await browser.newPage({ timezoneId: 'Europe/Berlin' });
    try {
      const input = berlin.getByLabel('Emitted from');
      // The last one is the second 02:30 of that night.
      for (const time of ['2h ago', '2020-01-31 10:00', '2020-02-30T10:00:00Z', '2020-10-25T01:30:00Z']) {
        await openPage(berlin, app, { section: `events?emittedAfter=${time}` });
        expect.soft(await input.inputValue()).toBe(time);
      }
      await berlin.getByRole('button', { name: 'Clear' }).click();
      await input.fill('2020-03-29T02:30');
      expect(await berlin.evaluate("document.querySelector('input:invalid')?.validationMessage ?? ''")).toContain(
        'daylight saving',
      );
      await berlin.getByRole('button', { name: 'Clear' }).click();
      expect(await berlin.locator('input:invalid').count()).toBe(0);
    } finally {
      await berlin.close();
    }
  });

  it('shows an exact payload on request, and cancels a scheduled event', async () => {
    await app.database.query(`update outbox_event_scheduled set payload = '{"n": 9007199254740993}'`);
    expect(await (await fetch(`${app.url}/api/events/${app.ids.scheduled}`)).text()).not.toContain('900719925');
    await open(`events?show=${app.ids.scheduled}`);
    await page.getByRole('button', { name: 'Show payload' }).click();
    await page.getByText('9007199254740993').waitFor();
    await page.getByRole('button', { name: 'Cancel event' }).click();
    await confirm(page, 'Cancel event');
    await page.getByText('Canceled by anna: the receiver was mended').first().waitFor();
    expect(await page.getByRole('button', { name: /Show payload|Cancel event/ }).count()).toBe(0);
    await page.getByRole('link', { name: 'order A-1042' }).click();
    await page.getByRole('row', { name: app.ids.scheduled }).getByText('Canceled').first().waitFor();
  });

  it('an operator redrives failures older than the dedupe window, sees that in the audit log, and must allow their replay', async () => {
    await app.database.query(
      "update outbox_event set created_at = now() - interval '25 days'; update processed_events_failed set parked_at = now() - interval '25 days'",
    );
    const warning = 'older than the dedupe window of 20 days could be applied twice';
    await open('failures');
    for (const hasText of ['no VAT number', 'unknown SKU']) {
      const row = page.getByRole('row').filter({ hasText });
      await row.getByRole('button', { name: 'Redrive' }).click();
      await confirm(page, 'Redrive');
      await row.waitFor({ state: 'detached' });
    }
    await page.getByText('deadlock detected').waitFor();
    await page.getByRole('row').filter({ hasText: 'too large' }).getByRole('link').click();
    await page.getByRole('link', { name: 'order C-3' }).waitFor();
    await page.getByRole('link', { name: 'Audit log' }).click();
    await page.getByRole('row', { name: /anna inbox-redrive.*m1.*m2.* 2$/ }).waitFor();
    await page.getByRole('link', { name: 'Replay' }).click();
    await page.getByLabel('Aggregate id').fill('D-1');
    await page.getByRole('button', { name: 'Preview' }).click();
    await page.getByText('Choose a destination').waitFor();
    await page.getByRole('button', { name: 'Replay 1 event to' }).last().click();
    await page.getByText(warning).waitFor();
    await page.getByLabel('Allow repeats').check();
    await confirm(page, 'Replay');
    await page.getByText('1 event queued again.').waitFor();
  });

  it('shows the error of a failure first, and its pattern only for a group of several', async () => {
    const error = 'http://10.0.0.7:3000 responded 422. INBOX_REFUSED: <img src=x> must be an integer';
    await app.database.query("update outbox_delivery set last_error = $1 where last_error like '%too large'", [error]);
    await open('failures');
    const linesOf = async (name: string) => (await page.getByRole('cell', { name }).innerText()).split('\n');
    expect(await linesOf('responded 422')).toEqual([error]);
    expect(await linesOf('no VAT number')).toEqual([
      expect.stringMatching(/^HTTP 422: order B-\d has no VAT number$/),
      'Grouped as: HTTP 422: order * has no VAT number',
    ]);
  });

  it('calls a destination by one word on every tab, and marks a consumer as such', async () => {
    for (const section of ['', 'events', 'dead-letters', 'failures']) {
      await open(section);
      await page
        .getByRole('cell', { name: 'billing' })
        .or(page.getByRole('button', { name: 'billing' }))
        .first()
        .waitFor();
      expect((await page.locator('th').allTextContents()).join(), section).toContain('Destination');
    }
    expect(await page.getByRole('row', { name: 'unknown SKU' }).textContent()).toContain('consumer stock');
  });

  it('shows markup as text, legibly on a phone', async () => {
    const aggregateId = 'A<img src=x>&?#+%';
    const [id] = await app.emit(step(aggregateId, 1));
    await app.dispatcher.drain();
    for (const section of [`events?${new URLSearchParams({ aggregateId })}`, `events?show=${id}`, 'failures']) {
      await open(section, { width: 390, colorScheme: 'dark' });
      expect(await page.locator('#section').textContent()).toContain(aggregateId);
      expect(await page.locator('body img').count()).toBe(0);
      expect(await pallidTexts(page)).toEqual([]);
      expect(await page.evaluate('document.documentElement.scrollWidth <= innerWidth')).toBe(true);
    }
  });
});
