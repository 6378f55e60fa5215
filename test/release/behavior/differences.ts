import { existsSync, readFileSync } from 'node:fs';
import { parse } from 'yaml';
import { z } from 'zod';

const text = z.string().trim().min(1);

const DIFFERENCE = z.strictObject({
  /** See "Behavior of earlier releases" in docs/contributing/releasing.md. */
  kind: z.enum(['corrected', 'internal', 'conflict']),
  reason: text,
  /** `failure` is a part of the error, so that the entry does not excuse another failure of the test. */
  tests: z.array(z.strictObject({ file: text, test: text, failure: text })).min(1),
});

/** Why some tests of a release are expected to fail. */
export type Difference = z.infer<typeof DIFFERENCE>;

/** A release without a file has no known differences. @throws if an entry is incomplete. */
export function readDifferences(path: string): Difference[] {
  if (!existsSync(path)) return [];
  const { data, error } = z.array(DIFFERENCE).safeParse(parse(readFileSync(path, 'utf8')) ?? []);
  if (error) throw new Error(`${path} is invalid:\n${z.prettifyError(error)}`);
  return data;
}
