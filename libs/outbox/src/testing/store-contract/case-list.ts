import assert from 'node:assert/strict';
import { matchesPayload } from '../payload-match.js';
import type { ContractCase } from '../transport-contract/index.js';

/** Collects cases, and prefixes each title with its subject. */
export class CaseList {
  readonly cases: ContractCase[] = [];
  private subject = '';
  private setUp: () => Promise<void> = async () => undefined;

  /** @param declare calls `it` for each case about the subject. */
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

/** Asserts deep equality, treating undefined properties as absent. */
export function assertSame(actual: unknown, expected: unknown): void {
  assert.deepEqual(withoutUndefined(actual), withoutUndefined(expected));
}

/** Asserts that `actual` has at least the expected properties. Arrays must have the same length. */
export function assertHas(actual: unknown, expected: unknown): void {
  if (!matchesPayload(actual, expected)) assert.deepEqual(actual, expected);
}

function withoutUndefined(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withoutUndefined);
  if (typeof value !== 'object' || value === null) return value;
  const known = Object.entries(value).filter(([, property]) => property !== undefined);
  return Object.fromEntries(known.map(([name, property]) => [name, withoutUndefined(property)]));
}
