import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { ROOT } from './pages.js';
import { apiPage } from './reference/api-page.js';
import { configurationPage } from './reference/configuration-page.js';
import { documentedOptions } from './reference/documented-options.js';
import { documentedErrors, errorsPage } from './reference/errors-page.js';
import { OPTION_TYPES } from './reference/option-types.js';
import { PublicApi } from './reference/public-api.js';

/** `npx vitest run test/docs/reference.spec.ts -u` writes the pages. */
const page = (name: string): string => join(ROOT, 'docs/reference', name);

describe('the reference', () => {
  let api: PublicApi;
  beforeAll(() => {
    api = new PublicApi();
  });

  it('every public name has a doc comment', () => {
    const silent = api.subpaths.flatMap(({ name, exports }) =>
      exports.filter((symbol) => api.commentOf(symbol) === '').map((symbol) => `${name}: ${symbol.name}`),
    );
    expect(silent).toEqual([]);
  });

  it('every error class documents its cause and its remedy', () => {
    const errors = documentedErrors(api);
    expect(errors.length).toBeGreaterThan(15);
    expect(errors.filter(({ whatHappened, whatToDo }) => whatHappened === '' || whatToDo === '')).toEqual([]);
  });

  it('every error code belongs to one class', () => {
    const codes = documentedErrors(api).map(({ code }) => code);
    expect(codes).toEqual([...new Set(codes)]);
  });

  it('every public options type has a section', () => {
    const written = api.subpaths
      .flatMap(({ exports }) => exports.map(({ name }) => name))
      .filter((name) => /(Module|Transport|Server|Dashboard)Options$/.test(name));
    expect(OPTION_TYPES.map(({ name }) => name)).toEqual(expect.arrayContaining(written));
  });

  it('every option has a doc comment', () => {
    const silent = OPTION_TYPES.flatMap((type) =>
      documentedOptions(api, type)
        .filter(({ comment }) => comment === '')
        .map(({ name }) => `${type.name}.${name}`),
    );
    expect(silent).toEqual([]);
  });

  it('every numeric default in a doc comment equals the applied default', () => {
    const named = OPTION_TYPES.filter(({ resolve }) => resolve !== undefined)
      .flatMap((type) => documentedOptions(api, type))
      .flatMap(({ name, comment, applied }) => {
        const [, said, unit] = /\bdefault (\d[\d,]*)(?: (days|MiB))?/i.exec(comment) ?? [];
        return said === undefined ? [] : [{ name, said: Number(said.replaceAll(',', '')) * factorOf(unit), applied }];
      });
    expect(named.length).toBeGreaterThan(40);
    expect(named.filter(({ said, applied }) => said !== applied)).toEqual([]);
  });

  it.each([
    ...['retryBaseMs', 'retryCapMs', 'publishTimeoutMs', 'timeoutMs', 'batchesInFlight', 'concurrency'],
    ...['databaseTimeoutMs', 'pollIntervalMs', 'globalEnhancers', 'listenerConcurrency', 'schedule', 'topic', 'stream'],
  ])('%s acts by being present, so it has no default but says what applies without it', (name) => {
    const row = new RegExp(`^\\| \`${name}\` \\|.*`, 'm').exec(configurationPage(api))?.[0];
    expect(row).toMatch(/\| unset \|.*If unset/);
    const { applied } = OPTION_TYPES.flatMap((type) => documentedOptions(api, type)).find((o) => o.name === name) ?? {};
    if (typeof applied === 'number') expect(row).toContain(`it is ${applied.toLocaleString('en')}`);
  });

  it('api.md matches the sources', () => expect(apiPage(api)).toMatchFileSnapshot(page('api.md')));

  it('configuration.md matches the options that the library applies', () =>
    expect(configurationPage(api)).toMatchFileSnapshot(page('configuration.md')));

  it('errors.md matches the error classes', () =>
    expect(errorsPage(documentedErrors(api))).toMatchFileSnapshot(page('errors.md')));
});

function factorOf(unit: string | undefined): number {
  return unit === 'days' ? 86_400_000 : unit === 'MiB' ? 1_048_576 : 1;
}
