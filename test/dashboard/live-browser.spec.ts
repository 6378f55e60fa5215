import type { Browser, Locator, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { parseTime } from '../../libs/outbox/src/operations/input/parse-time.js';
import { CHANGE, type Incident, startIncident } from '../operations/search/incident.js';
import { mayLackChromium, startChromium } from '../support/chromium.js';
import { letInAgain, shutOut } from '../support/database-access.js';
import { step } from '../support/outbox-app.js';
import { confirm, destinationRow, focusedName, lookAgain, openPage } from './browser-scene.js';
import { type ReverseProxy, startReverseProxy } from './reverse-proxy.js';

describe.skipIf(mayLackChromium)('an open dashboard behind a proxy', { timeout: 120_000 }, () => {
  let browser: Browser;
  let page: Page;
  let app: Incident;
  let proxy: ReverseProxy;
  let faults: string[] = [];
  beforeAll(async () => {
    browser = await startChromium();
    page = await browser.newPage({ timezoneId: 'America/St_Johns' });
    await page.clock.install();
  });
  beforeEach(async () => {
    app = await startIncident();
    proxy = await startReverseProxy(app.url);
  });
  afterEach(async () => {
    await page.goto('about:blank');
    await proxy.close();
    await app.close();
    expect(faults.filter((fault) => !/status of 50\d/.test(fault))).toEqual([]);
  });
  afterAll(() => browser?.close());

  const open = async (section: string): Promise<void> => {
    ({ faults } = await openPage(page, { ...app, url: proxy.url }, { section }));
  };
  /** Lets the page's clock run, without any action of the operator, until the element is there or gone. */
  const comes = (locator: Locator, isThere = true): Promise<void> =>
    expect
      .poll(
        async () => {
          await page.clock.fastForward(5000);
          return (await locator.count()) > 0;
        },
        { interval: 200, message: String(locator) },
      )
      .toBe(isThere);
  const press = (name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click();
  const row = (hasText: string): Locator => page.getByRole('row').filter({ hasText });
  const alert = (hasText: string): Locator => page.getByRole('alert').filter({ hasText });
  const unknown = (): Locator => page.getByRole('heading', { name: 'Delivery status is unknown' });
  const deliver = async (...ids: string[]): Promise<void> => {
    await app.emit(...ids.map((id) => step(id, 1)));
    await app.dispatcher.drain();
  };

  describe('while events flow', () => {
    it('lists a redriven event again when it dies again', async () => {
      await app.database.query("delete from outbox_delivery where last_error like '%VAT%'");
      await open('dead-letters');
      await page.getByLabel('Select all on this page').check();
      await press('Redrive selected (1)');
      await confirm(page, 'Redrive');
      await page.getByText('No dead letters', { exact: true }).waitFor();
      await app.dispatcher.drain();
      await comes(row('too large'));
    });

    it('keeps every tab current', async () => {
      const parkAgain = () => app.database.query("update processed_events_failed set last_error = 'out of stock'");
      const pause = () => app.post('destinations/pause', { destination: 'billing', ...CHANGE });
      for (const [section, change, text] of [
        ['events', () => deliver('E-1'), 'order E-1'],
        ['failures', () => deliver('B-without-number'), 'B-without-number'],
        ['blocked-aggregates', () => deliver('C-9'), 'C-9'],
        ['replay?aggregateId=E-2', () => deliver('E-2'), 'shipping'],
        ['inbox', parkAgain, 'out of stock'],
        ['changes', pause, CHANGE.reason],
      ] as const) {
        await open(section);
        await change();
        await comes(row(text));
      }
    });

    it('keeps the selection, the focus and an open payload', async () => {
      await open('dead-letters');
      await row('too large').getByRole('checkbox').check();
      const focused = await focusedName(page);
      await deliver('B-99');
      await comes(row('B-99'));
      expect(await focusedName(page)).toBe(focused);
      await press('Discard selected (1)');
      await confirm(page, 'Discard');
      await row('too large').waitFor({ state: 'detached' });
      expect(await page.getByRole('checkbox', { checked: true }).count()).toBe(0);

      await open(`events?show=${app.ids.retrying}`);
      await press('Show payload');
      await app.events.retryNow({ eventId: app.ids.retrying }, CHANGE);
      await comes(page.getByText('Retried early by anna'));
      await page.getByText('471100471').waitFor();
    });

    it.each([
      ['blocked-aggregates', 'button'],
      ['dead-letters', 'checkbox'],
    ] as const)('keeps the focus with its row of %s when an earlier row goes', async (section, role) => {
      await deliver('C-4', 'C-5');
      await open(section);
      await row('C-3').getByRole(role).first().focus();
      await app.database.query("delete from outbox_delivery where last_error like '%B-7 %'");
      await comes(row('B-7'), false);
      expect(await page.locator('tr:focus-within').textContent()).toContain('C-3');
      await app.database.query(
        "delete from outbox_delivery where event_id in (select id from outbox_event where aggregateid = 'C-3')",
      );
      await comes(row('C-3'), false);
      expect(await page.locator('tr:focus-within').count()).toBe(0);
    });

    it('names the aggregate in the dialog of a row, because rows can move just before a click', async () => {
      await open('blocked-aggregates');
      await row('C-3').getByRole('button', { name: 'Discard' }).click();
      await page.getByRole('dialog').getByText('This permanently discards').waitFor();
      expect(await page.getByRole('dialog').textContent()).toContain('C-3');
    });

    it('names a listener that has missed events', async () => {
      await app.database.query(
        "update outbox_destination set missed_types = '{order.step}', expected_since = now() where destination = 'shipping'",
      );
      await open('');
      await page.getByRole('heading', { name: 'shipping has missed events' }).waitFor();
      expect(await destinationRow(page, 'shipping').textContent()).toMatch(/Missed events.*outbox backfill shipping/);
    });
  });

  describe('while requests fail', () => {
    it('says that it does not know while the application hangs, and recovers', async () => {
      await open('dead-letters');
      const release = proxy.hold(/api\//);
      await comes(unknown());
      await comes(alert('has not responded yet. Showing data as of'));
      expect(await page.title()).toContain('unknown');
      release();
      await comes(unknown(), false);
      await comes(page.getByRole('alert'), false);
    });

    it('still shows the result of a slow search, and repeats it less often', async () => {
      await open('');
      const release = proxy.hold(/api\/events/);
      await page.getByRole('link', { name: 'Events', exact: true }).click();
      await page.getByText('Loading …').waitFor();
      await page.clock.fastForward(30_000);
      await alert('has not responded yet').waitFor();
      release();
      await row('C-3').waitFor();
      await page.getByText('refreshed less often').waitFor();
    });

    it('says that it does not know while the database is down, and recovers', async () => {
      await open('');
      await shutOut(app.database);
      await comes(unknown());
      await comes(alert('The database is unavailable.'));
      await letInAgain(app.database);
      await comes(unknown(), false);
    });

    it('shows the failure of each tab until that tab loads, although the overview works', async () => {
      for (const section of [
        'events',
        'failures',
        'dead-letters',
        'blocked-aggregates',
        'replay?type=a',
        'inbox',
        'changes',
      ]) {
        proxy.fail(/api\/(?!overview|history)/);
        await open(section);
        await Promise.all([page.waitForResponse(/overview/), lookAgain(page)]);
        await alert('502').waitFor();
        proxy.fail();
        await comes(page.locator('main').locator('table, .nothing'));
        await comes(page.getByRole('alert'), false);
      }
    });

    it('shows no old rows under a filter that failed', async () => {
      await open('dead-letters');
      await page.locator('summary').click();
      await page.getByLabel('Aggregate id').fill('C-3');
      proxy.fail(/dead-letters/);
      await press('Filter');
      await alert('502').waitFor();
      expect(await page.getByRole('row').count()).toBe(0);
    });

    it('gets its tabs and destinations after an outage during which it was opened', async () => {
      proxy.fail(/api\//);
      await open('replay');
      await unknown().waitFor();
      proxy.fail();
      await comes(page.getByRole('link', { name: 'Inbox' }));
      await page.getByLabel('Destination', { exact: true }).selectOption('billing');
    });

    it('reports an action that fails after its dialog was closed, until the operator dismisses it', async () => {
      await open('failures');
      await row('too large').getByRole('button', { name: 'Redrive' }).click();
      await page.getByLabel('Your name').fill('anna');
      await page.getByRole('textbox', { name: 'Reason' }).fill('mended');
      const release = proxy.hold(/redrive/);
      proxy.fail(/redrive/);
      await page.getByRole('dialog').getByRole('button', { name: 'Redrive', exact: true }).click();
      await page.keyboard.press('Escape');
      release();
      await alert('The change may have been made').waitFor();
      await deliver('B-without-number');
      await comes(row('B-without-number'));
      await alert('Redrive dead letters').getByRole('button', { name: 'Dismiss' }).click();
      await comes(page.getByRole('alert'), false);
    });

    it('lets the operator repeat a preview that failed in a dialog', async () => {
      await open('failures');
      proxy.fail(/count/);
      await row('too large').getByRole('button', { name: 'Redrive' }).click();
      await alert('502').waitFor();
      proxy.fail();
      await page.getByRole('dialog').getByRole('button', { name: 'Refresh' }).click();
      await confirm(page, 'Redrive');
    });
  });

  describe('an operator', () => {
    it.each([
      ['replay', /^Replay \d/],
      ['dead-letters', /^Discard all/],
    ])('cannot act on the old filter of %s after an edit', async (section, name) => {
      await open(section);
      if (section === 'dead-letters') await page.locator('summary').click();
      await page.getByLabel('Aggregate id').fill('C-3');
      await page.keyboard.press('Enter');
      await page.getByRole('button', { name, disabled: false }).waitFor();
      await page.getByLabel('Aggregate id').fill('B-7');
      await Promise.all([page.waitForResponse(/overview/), lookAgain(page)]);
      expect(await page.getByRole('button', { name }).count()).toBe(0);
      await page.keyboard.press('Enter');
      await page.getByRole('button', { name }).click();
      await page.getByRole('dialog').getByText('aggregate id B-7').waitFor();
    });

    it('redrives and discards what blocks an aggregate, and replays the discarded event', async () => {
      await open('blocked-aggregates');
      app.recover();
      for (const [aggregate, verb] of [
        ['C-3', 'Redrive'],
        ['A-1042', 'Retry now'],
        ['B-7', 'Discard'],
      ] as const) {
        await row(aggregate).getByRole('button', { name: verb }).click();
        await confirm(page, verb);
        await app.dispatcher.drain();
        await row(aggregate).waitFor({ state: 'detached' });
      }
      app.billing.clear();

      await open('replay?aggregateId=B-7&destination=billing');
      await page.getByText('The filter matches only 1 discarded event.').waitFor();
      await page.getByLabel('Discarded events').selectOption('included');
      await press('Preview');
      await page.getByRole('button', { name: 'Replay 1 event' }).waitFor();

      await open('changes');
      await row('order B-7 for billing').getByRole('link', { name: 'order.step' }).click();
      const billing = page.getByRole('region', { name: 'Delivery to billing' });
      await billing.getByText('Discarded by anna: the receiver was mended').waitFor();
      await billing.getByRole('link', { name: 'Replay this event' }).click();
      await page.getByRole('button', { name: 'Replay 1 event' }).click();
      await confirm(page, 'Replay');
      await app.dispatcher.drain();
      expect(app.billing.accepted.map(({ envelope }) => envelope.id)).toEqual([app.ids.dead]);
    });

    it('reaches the oldest of 61 audit entries', async () => {
      await app.database.query(`insert into outbox_delivery_operation (actor, action, reason, affected)
        select 'anna', 'pause', 'reason ' || n || '.', 1 from generate_series(1, 61) n`);
      await open('changes');
      await page.getByRole('link', { name: 'Next page' }).click();
      await row('reason 1.').waitFor();
      expect(await row('anna').count()).toBe(11);
    });

    it('can paste a time into the command', async () => {
      for (const table of ['outbox_event', 'outbox_delivery'])
        await app.database.query(`update ${table} set created_at = '2020-01-31T01:00:05Z'`);
      await open('dead-letters');
      const shown = await page.locator('time').first().innerText();
      expect([shown, parseTime(shown)]).toEqual(['2020-01-30 21:30:05-03:30', new Date('2020-01-31T01:00:05Z')]);
    });
  });
});
