import { expect, it, onTestFinished } from 'vitest';
import { classify, patternOf } from '../../../libs/outbox/src/core/database/failure-cause.js';
import { createTestDatabase } from '../../support/database.js';

const WORDS = ['502', '499', '7', '5021', '23505', 'ABCDE', 'a1', 'A-1b', '1code', 'HTTP', 'Bad', 'ms'];
const SEPARATORS = [' ', ':', '/', ']'];

it('SQL and JavaScript find the same pattern in every sequence of three words', async () => {
  const database = await createTestDatabase();
  onTestFinished(() => database.drop());
  const starts = WORDS.flatMap((word) => SEPARATORS.map((separator) => word + separator));
  const errors = starts.flatMap((first) => starts.flatMap((second) => WORDS.map((third) => first + second + third)));
  const rows = await database.query<{ error: string; pattern: string }>(
    `select error, ${patternOf('error')} as pattern from unnest($1::text[]) as error`,
    [[...errors, 'code \u00017 \u0001 \u00018 \u0001502']],
  );
  expect(rows.filter(({ error, pattern }) => classify(error).pattern !== pattern)).toEqual([]);
});
