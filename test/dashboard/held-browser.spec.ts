import { describe, expect, it, onTestFinished } from 'vitest';
import { redis } from '../support/brokers.js';
import { mayLackChromium, startChromium } from '../support/chromium.js';
import { confirm, openPage, pallidTexts } from './browser-scene.js';
import { startHeldStock } from './held-stock.js';

const ORDER = '<img src=x onerror=alert(1)>';

describe.skipIf(mayLackChromium || redis.mayLack)('an aggregate that a parked message holds', () => {
  it('is shown with what waits, and continues after each action', { timeout: 180_000 }, async () => {
    const steps = [1, 2, 3, 4, 5, 6].map((number) => `${ORDER}:${number}`);
    const [one = '', two, three = '', four, , six] = steps;
    const stock = await startHeldStock(one, three);
    const [holder, , , , fifth] = await stock.park(...steps);
    const browser = await startChromium();
    onTestFinished(() => browser.close());
    const { page, faults } = await openPage(await browser.newPage(), stock);
    const press = (name: string) => page.getByRole('button', { name, exact: true }).click();

    await page.getByRole('heading', { name: '1 message parked' }).waitFor();
    await page.getByText(`Parked message ${holder} blocks order ${ORDER} at consumer stock, with 5 waiting.`).waitFor();
    await page.getByRole('link', { name: 'Show blocked aggregates' }).click();
    await page
      .getByRole('row', { name: `order ${ORDER}` })
      .getByRole('link', { name: '5 waiting' })
      .click();
    await page.getByRole('table', { name: 'Waiting messages' }).waitFor();
    await press(`Discard waiting message ${fifth}`);
    await confirm(page, 'Discard');
    await page.getByRole('link', { name: 'Show parked messages' }).click();
    await page.getByRole('link', { name: '4 waiting' }).waitFor();
    expect(await pallidTexts(page)).toEqual([]);
    await page.setViewportSize({ width: 320, height: 700 });
    const last = await page.getByRole('button', { name: /^Discard/ }).boundingBox();
    expect(Number(last?.x) + Number(last?.width)).toBeLessThan(320);

    await press(`Release parked message ${holder}`);
    await page.getByText('4 waiting messages will then be processed').waitFor();
    await confirm(page, 'Release');
    await page.getByText('was released. Waiting messages: 1 processed, 1 failed, 2 still waiting.').waitFor();

    stock.broken.clear();
    await press(`Redrive parked message ${holder}`);
    await page.getByText('will be left out, because later events of its aggregate may have been applied').waitFor();
    const redrive = page.getByRole('dialog').getByRole('button', { name: 'Redrive' });
    expect(await redrive.isDisabled()).toBe(true);
    await page.getByLabel('Allow out of order').check();
    await page.getByText('will be processed by "stock" now').waitFor();
    await press('Cancel');

    await page.getByRole('link', { name: 'Failures' }).click();
    await press('Redrive');
    await page.getByText('2 waiting messages will then be processed').waitFor();
    await page.getByText('"stock" processes 1 message now').waitFor();
    await confirm(page, 'Redrive');
    await page
      .getByText('1 processed, 0 failed again. Waiting messages: 2 processed, 0 failed, 0 still waiting. 1 left out')
      .waitFor();
    expect([stock.applied, faults]).toEqual([[two, three, four, six], []]);
  });
});
