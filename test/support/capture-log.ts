import { inspect } from 'node:util';
import { Logger, type LogLevel } from '@nestjs/common';
import { onTestFinished } from 'vitest';

type Levels = [LogLevel, ...LogLevel[]];

/**
 * The messages that Nest's `Logger` gets at these levels from now until the test finishes, whichever logger the application
 * has. They still reach that logger. Call it in a test or in `beforeEach()`.
 */
export function captureLog(...levels: Levels): string[] {
  return capture(levels, ([message]) => String(message));
}

/** Like `captureLog()`, but an entry has every argument, such as the stack. Use it to show that a secret is not logged. */
export function captureLogWithArguments(...levels: Levels): string[] {
  const textOf = (value: unknown) =>
    typeof value === 'string' ? value : inspect(value, { depth: null, maxArrayLength: null, maxStringLength: null });
  return capture(levels, (args) => args.map(textOf).join('\n'));
}

function capture(levels: Levels, format: (args: unknown[]) => string): string[] {
  const entries: string[] = [];
  // Nest itself also calls the static methods.
  for (const target of [Logger.prototype, Logger]) {
    for (const level of levels) {
      // Not a spy: two captures would share it, and `vi.restoreAllMocks()` would end it.
      const previous = target[level];
      target[level] = function (this: unknown, ...args: unknown[]) {
        entries.push(format(args));
        Reflect.apply(previous, this, args);
      };
      // Vitest runs these in reverse order.
      onTestFinished(() => {
        target[level] = previous;
      });
    }
  }
  return entries;
}
