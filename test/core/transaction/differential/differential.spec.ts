import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { SETUPS, TYPEORM_0_3, TYPEORM_1, testSetups } from './comparisons.js';
import { DIFFERENCES } from './differences.js';

// Each setup once. @avallone-io/rls needs TypeORM 0.3.
describe.each([
  { ...TYPEORM_1, setups: SETUPS.filter((setup) => setup !== '@avallone-io/rls') },
  { ...TYPEORM_0_3, setups: SETUPS.filter((setup) => setup === '@avallone-io/rls') },
])('$name', testSetups);

it.each([...new Set(DIFFERENCES.map(({ row }) => row))])('the table of differences has the row "%s"', (row) => {
  const page = readFileSync(new URL('../../../../docs/concepts/transactions.md', import.meta.url), 'utf8');
  const section = page.split('\n## ').find((text) => text.startsWith('Differences from plain TypeORM')) ?? '';
  expect(section.split('\n').map((line) => line.split('|')[1]?.trim())).toContain(row);
});
