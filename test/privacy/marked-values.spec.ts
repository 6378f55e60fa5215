import { execFileSync } from 'node:child_process';
import { inspect } from 'node:util';
import { describe, expect, it, onTestFinished } from 'vitest';
import { shellWord } from '../../libs/outbox/src/core/support/log-text.js';
import { outboxHere } from '../cli/outbox-cli.js';
import { columnsWith } from '../operations/erasure/people.js';
import { captureLogWithArguments } from '../support/capture-log.js';
import { mayLackChromium, startChromium } from '../support/chromium.js';
import { Telemetry } from '../support/telemetry.js';
import { failEverywhere, HOSTILE, MARKS } from './marked-scene.js';

type Scene = Awaited<ReturnType<typeof failEverywhere>>;

async function idsIn({ database }: Scene, sql: string): Promise<string[]> {
  return (await database.query<{ id: string }>(sql)).map(({ id }) => String(id));
}

const WHOLE = { depth: null, maxArrayLength: null, maxStringLength: null };
const EVENTS = 'select id from outbox_event';
const DEAD_LETTERS = 'select id from outbox_delivery where status = 1';

/** What the commands print, as text and as JSON. */
async function print({ database }: Scene, lines: readonly string[]): Promise<string> {
  let printed = '';
  for (const line of lines.flatMap((one) => [one, `${one} --json`])) {
    const { code, out, err } = await outboxHere([...line.split(' '), '--url', database.url]);
    expect(code, `${line}: ${err}`).toBeLessThan(2);
    printed += out + err;
  }
  return printed;
}

async function get({ url }: Scene, paths: readonly string[]): Promise<string> {
  let texts = '';
  for (const path of paths) {
    const response = await fetch(`${url}/${path}`);
    expect(response.status, path).toBe(200);
    texts += `${JSON.stringify([...response.headers])}${await response.text()}`;
  }
  return texts;
}

/** The text of each tab and of each event's timeline. Markup that became an element is a fault. */
async function browse(scene: Scene): Promise<string> {
  const browser = await startChromium();
  onTestFinished(() => browser.close());
  const page = await browser.newPage();
  await page.goto(`${scene.url}/outbox`);
  await page.locator('body[data-ready]').waitFor();
  const tabs = await page.locator('nav a[href^="#"]').evaluateAll((links) => links.map((link) => Object(link).hash));
  expect(tabs.length).toBeGreaterThan(4);
  let texts = '';
  for (const hash of [...tabs, ...(await idsIn(scene, EVENTS)).map((id) => `#events?show=${id}`)]) {
    await page.goto('about:blank');
    await page.goto(`${scene.url}/outbox${hash}`, { waitUntil: 'networkidle' });
    texts += await page.locator('body').textContent();
    expect(await page.locator('img[src="x"]').count()).toBe(0);
  }
  return texts;
}

describe.skipIf(mayLackChromium)('marked values, after every delivery has failed', { timeout: 180_000 }, () => {
  it('appear only where the manual says, and hostile text stays text', async () => {
    const telemetry = new Telemetry().start();
    onTestFinished(() => telemetry.stop());
    const log = captureLogWithArguments('verbose', 'debug', 'log', 'warn', 'error', 'fatal');
    const scene = await failEverywhere();
    const { database, requests } = scene;
    await database.query('analyze');
    const [events, letters] = [await idsIn(scene, EVENTS), await idsIn(scene, DEAD_LETTERS)];
    const shows = [...events.map((id) => `events show ${id}`), ...letters.map((id) => `dead-letters show ${id}`)];
    const lists = ['status', 'doctor', 'failures', 'endpoints', 'events list', 'dead-letters list', 'keys blocked'];
    const details = [...events.map((id) => `events/${id}`), ...letters.map((id) => `dead-letters/${id}`)];
    const overviews = ['overview', 'events', 'events/failures', 'dead-letters', 'blocked-keys', 'inbox', 'operations'];
    const api = (paths: string[]): string[] => paths.map((path) => `outbox/api/${path}`);
    const places = {
      statistics: inspect(await database.query("select s::text from pg_stats s where schemaname = 'public'"), WHOLE),
      spans: inspect(
        telemetry
          .spans('')
          .map(({ name, attributes, events, status, links }) => [name, attributes, events, status, links]),
        WHOLE,
      ),
      metrics: inspect(await telemetry.metrics(), WHOLE),
      health: await get(scene, ['health']),
      "inbox's responses": scene.responses.join(),
      'request headers': JSON.stringify(requests.map(({ headers }) => headers)),
      'request bodies': requests.map(({ body }) => body).join(),
      terminal: await print(scene, [...lists, ...shows, 'operations', 'inbox parked']),
      'terminal, with --payload': await print(
        scene,
        shows.map((line) => `${line} --payload`),
      ),
      "dashboard's API": await get(scene, api([...overviews, ...details])),
      "dashboard's payloads": await get(scene, api(details.map((path) => `${path}/payload`))),
      page: await browse(scene),
      log: log.join('\n'),
    };
    const found: Record<string, string[]> = {};
    for (const [name, mark] of Object.entries({ ...MARKS, endpointSecret: scene.endpointSecret })) {
      const texts = Object.entries(places).filter(([, text]) => text.includes(mark));
      found[name] = [...(await columnsWith(database, mark)), ...texts.map(([place]) => place)];
    }

    const onRequest = ['terminal, with --payload', "dashboard's payloads"];
    expect(found).toEqual({
      payload: ['outbox_event.payload', 'request bodies', ...onRequest],
      sensitive: ['outbox_event.payload', 'request bodies'],
      sensitiveAtReceiver: ['outbox_event.payload', ...onRequest],
      error: [
        'outbox_delivery.history',
        'outbox_delivery.last_error',
        'terminal',
        'terminal, with --payload',
        "dashboard's API",
        'page',
        'log',
      ],
      signingSecret: [],
      bearerToken: ['request headers'],
      urlToken: [],
      webhookKey: [],
      webhookHeader: ['request headers'],
      endpointSecret: [],
    });
    expect(places.spans).toContain('person.joined');
    expect(places.metrics).toContain('mailer');
    expect(places.health).toContain('"mailer":"dead letters"');
    expect(places["inbox's responses"]).toContain('illness [sensitive] is unknown');

    for (const text of [places.log, places.terminal, places['terminal, with --payload']]) {
      expect(text).toContain('FORGED');
      expect(text.match(/^\s*FORGED|[^\P{Cc}\n]|[\p{Bidi_Control}\p{Zl}]/mu)).toBeNull();
    }
    expect(places.page).toContain('<img src=x onerror=alert(1)>');
    expect(requests.flatMap(({ headers }) => Object.keys(headers))).not.toContain('forged');
    expect(JSON.parse(String(requests[0]?.body)).data.note).toBe(HOSTILE);
    const { out } = await outboxHere(['keys', 'blocked', '--json', '--url', database.url]);
    expect(JSON.stringify(JSON.parse(out))).toContain(JSON.stringify(HOSTILE));
  });
});

it('a printed command passes a value with control characters to the program unchanged', () => {
  expect(shellWord(HOSTILE)).toMatch(/^[ -~]+$/);
  expect(execFileSync('bash', ['-c', `printf %s ${shellWord(HOSTILE)}`], { encoding: 'utf8' })).toBe(HOSTILE);
});
