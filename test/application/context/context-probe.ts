import { requests } from './tenants.js';

type Callback<Args extends unknown[], Result> = (...args: Args) => Result;

/** A set of callbacks, and a scenario in which the library calls each of them. */
export interface CallbackCase {
  readonly title: string;
  /** As `callbackOptions()` names them. */
  readonly callbacks: readonly string[];
  readonly mayLack?: boolean;
  run(probe: ContextProbe): Promise<void>;
}

/** Wraps callbacks, and records each call that sees a context other than the expected one. */
export class ContextProbe {
  readonly called = new Set<string>();
  readonly violations = new Set<string>();

  /** The callback must see no context. It leaves one behind with `enterWith()`, which no other call may see. */
  background<Args extends unknown[], Result>(name: string, callback: Callback<Args, Result>): Callback<Args, Result> {
    return (...args) => {
      this.expectContext(name, undefined);
      requests.enterWith(`left by ${name}`);
      return callback(...args);
    };
  }

  expectContext(name: string, expected: unknown): void {
    this.called.add(name);
    const actual = requests.getStore();
    if (actual !== expected) this.violations.add(`${name} saw "${actual}" instead of "${expected}"`);
  }
}
