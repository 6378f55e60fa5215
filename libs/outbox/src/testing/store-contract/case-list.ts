import assert from 'node:assert/strict';
import { matchesPayload } from '../payload-match.js';
import type { ContractCase } from '../transport-contract/index.js';

/** Collects cases under the subject that their titles go on from. */
export class CaseList {
  readonly cases: ContractCase[] = [];
  private subject = '';
  private setUp: () => Promise<void> = async () => undefined;

  /** @param declare calls `it` for each promise about the subject. */
  describe(subject: string, declare: () => void): void {
    this.subject = subject;
    this.setUp = async () => undefined;
    declare();
  }

  /** Runs before each case of the subject that is declared after it. */
  beforeEach(setUp: () => Promise<void>): void {
    this.setUp = setUp;
  }

  it(title: string, work: () => Promise<void>): void {
    const { setUp } = this;
    const run = async (): Promise<void> => {
      await setUp();
      await work();
    };
    this.cases.push({ title: `${this.subject} ${title}`, run });
  }
}

/** Equal, where a property that is undefined counts as absent. */
export function assertSame(actual: unknown, expected: unknown): void {
  assert.deepEqual(withoutUndefined(actual), withoutUndefined(expected));
}

/** At least these properties; of a list, as many items. */
export function assertHas(actual: unknown, expected: unknown): void {
  if (!matchesPayload(actual, expected)) assert.deepEqual(actual, expected);
}

function withoutUndefined(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withoutUndefined);
  if (typeof value !== 'object' || value === null) return value;
  const known = Object.entries(value).filter(([, property]) => property !== undefined);
  return Object.fromEntries(known.map(([name, property]) => [name, withoutUndefined(property)]));
}
