import { expect, it } from 'vitest';
import { DIFFERENCES } from '../core/transaction/differential/differences.js';
import { DOCUMENTED_REJECTIONS } from '../core/transaction/model/compared/differences.js';
import { sectionOf } from './load-example.js';

const accepted = new Set([...DIFFERENCES, ...DOCUMENTED_REJECTIONS].map(({ row }) => row));

it.each([...accepted])('the table of differences has the row "%s", which a comparison accepts', (row) => {
  const [section = ''] = sectionOf('concepts/transactions.md', 'Differences from plain TypeORM').split('\n## ');
  expect(section.split('\n').map((line) => line.split('|')[1]?.trim())).toContain(row);
});
