import { expect, it } from 'vitest';
import { outboxHere } from '../../cli/outbox-cli.js';
import { codeBlocks, outputOf, pages, wordsOf } from '../pages.js';
import { type Shop, startShop } from './shop.js';

const INCIDENT = 'docs/operations/README.md';
const RECOVERY = '5. Confirm the recovery';
const PAGES = pages();

const examples = codeBlocks('sh').flatMap((block) => {
  const output = outputOf(block);
  if (output === undefined) return [];
  const [page = '', line] = block.place.split(':');
  const above = PAGES.get(page)?.split('\n').slice(0, Number(line));
  const heading = above?.findLast((text) => text.startsWith('#'))?.replace(/^#+ /, '') ?? '';
  // The incident is one story. Elsewhere, each section begins with a new shop.
  return { story: page === INCIDENT ? page : `${page}, "${heading}"`, heading, command: block.text.trim(), output };
});

/** What has happened before the command of a section. */
const PREPARATIONS: Record<string, (shop: Shop) => Promise<unknown>> = {
  [RECOVERY]: (shop) => shop.repairAndDeliver(),
  // The replay would follow the newer events of the backlog, and warn about that.
  Replay: (shop) => run(shop, "npx outbox events discard --destination search --reason 'rebuilt' --yes"),
  'With another tool': ({ database }) => database.query('drop schema public cascade; create schema public'),
};

it('every output in the manual follows its command', () => {
  expect(examples.filter(({ story }) => story === INCIDENT).length).toBeGreaterThan(4);
  expect(examples).toHaveLength(codeBlocks('text').filter(({ note }) => note === 'output').length);
});

it.each([...new Set(examples.map(({ story }) => story))])('%s shows what its commands print', async (name) => {
  const steps = examples.filter(({ story }) => story === name);
  const shop = await startShop();
  for (const { heading, command, output } of steps) {
    await PREPARATIONS[heading]?.(shop);
    const { code, out, err } = await run(shop, command);
    // The exit code of doctor also depends on the settings of the server.
    const isUnhealthy = out.includes('PROBLEM') || (command.includes(' status') && heading !== RECOVERY);
    const onlyPrompt = expect.stringMatching(/^$|Continue\?\n$/);
    expect({ code, err }, `${command}\n${out}`).toEqual({ code: isUnhealthy ? 1 : 0, err: onlyPrompt });
    expect(withoutTimes(out), `${command}\n${out}`).toMatch(patternOf(withIdsOf(shop, output)));
  }
});

function run(shop: Shop, command: string) {
  return outboxHere(wordsOf(withIdsOf(shop, command)), { env: { DATABASE_URL: shop.database.url }, answers: true });
}

function withIdsOf({ ids }: Shop, text: string): string {
  return text.replaceAll(/[\da-f-]{36}/g, (id) => ids.get(id) ?? id);
}

/** Also removes the padding, because the width of a column depends on its times. */
function withoutTimes(text: string): string {
  return text
    .replaceAll(/\d{4}-\d\d-\d\d [\d:]{8}Z/g, 'TIME')
    .replaceAll(/\d+ minutes/g, 'N minutes')
    .replaceAll(/ +/g, ' ');
}

/** An ellipsis stands for a part of its line or, if it is alone there, for whole lines. */
function patternOf(output: string): RegExp {
  const literal = withoutTimes(output).replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&');
  return new RegExp(`^${literal.replaceAll(/^…\n/gm, '(.*\n)+').replaceAll('…', '.+')}$`);
}
