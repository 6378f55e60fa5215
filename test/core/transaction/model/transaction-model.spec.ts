import { readFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { DOCUMENTED_REJECTIONS } from './compared/differences.js';
import { TIMEOUT_MS, testGeneratedPrograms } from './generated-programs.js';

describe('generated programs on TypeORM 1', { timeout: TIMEOUT_MS }, () =>
  testGeneratedPrograms(fileURLToPath(new URL('.', import.meta.url))),
);

it('the table of differences lists every rejection that the comparison accepts', async () => {
  const page = await readFile(new URL('../../../../docs/concepts/transactions.md', import.meta.url), 'utf8');
  expect(DOCUMENTED_REJECTIONS.filter(({ row }) => !page.includes(`| ${row} `))).toEqual([]);
});
