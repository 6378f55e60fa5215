import { expect, it } from 'vitest';
import { diff } from '../../libs/outbox/src/cli/diff.js';

it.each(['\n', '\r\n'])('a preview shows each change with two lines of context, for lines that end in %j', (end) => {
  const text = (letters: string): string => [...letters, ''].join(end);
  expect(diff('a.ts', text('abcdefghijk'), text('abcXdefghiYk')).split('\n')).toEqual([
    ...['a.ts', '  b', '  c', '+ X', '  d', '  e', '  …'],
    ...['  h', '  i', '- j', '+ Y', '  k'],
  ]);
});
