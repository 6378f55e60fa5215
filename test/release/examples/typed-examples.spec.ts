import { describe, expect, it } from 'vitest';
import { LAST_RELEASE } from '../versions.js';
import { findBrokenLines, loadExamples } from './recorded-examples.js';

describe('as an ES module with declarations', { timeout: 180_000 }, () => {
  it('each line of the examples that compiled with the last release still compiles, apart from listed breaks', () => {
    const recorded = loadExamples(LAST_RELEASE);
    expect(Object.keys(recorded.examples).length).toBeGreaterThan(50);
    expect(findBrokenLines(recorded)).toEqual([]);
  });

  it('a type that an application cannot name is reported, even beside a line that never compiled', () => {
    const imported = {
      'node_modules/nestjs-transactional-outbox/dist/planted.d.ts': `export interface Planted { id: string }
declare module './index.js' { function planted(): Planted }`,
    };
    const examples = {
      'example.ts': `import { planted } from 'nestjs-transactional-outbox';
export const old: number = '';
export const value = planted();`,
    };
    const ownErrors = [{ file: 'example.ts', line: 2, message: 'TS2322' }];
    expect(findBrokenLines({ examples, imported, ownErrors })).toEqual([
      expect.stringMatching(/^example\.ts:3 .*cannot be named/),
    ]);
  });

  it('a syntax error, which would hide other errors, fails the check', () => {
    const recorded = { examples: { 'example.ts': 'export class {{' }, imported: {}, ownErrors: [] };
    expect(() => findBrokenLines(recorded)).toThrow('The examples were not checked completely');
  });
});
