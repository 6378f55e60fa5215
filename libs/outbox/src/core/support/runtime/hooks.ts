import { describeError } from '../errors/describe-error.js';
import { monotonicMs } from './clock.js';
import { runDetached } from './detached.js';
import { logLine } from './log-line.js';
import type { UnfinishedWork } from './unfinished-work.js';

/** Calls of a hook are dropped while this many of them are unfinished, which bounds the memory that a hung hook holds. */
const MAX_UNFINISHED = 10_000;
const WARN_EVERY_MS = 60_000;

/** Wraps each hook so that it runs later and in an empty async context, is not awaited and cannot throw. */
export function detachHooks<Hooks extends object>(
  hooks: Hooks,
  calls: UnfinishedWork,
  warn: (line: string) => void,
): Hooks {
  const entries = Object.entries(hooks).map(([name, hook]) => [name, detach(name, hook, calls, warn)]);
  return Object.fromEntries(entries);
}

function detach(
  name: string,
  hook: (info: unknown) => unknown,
  calls: UnfinishedWork,
  warn: (line: string) => void,
): (info: unknown) => void {
  let unfinished = 0;
  let warnedAt = Number.NEGATIVE_INFINITY;
  const warnThrottled = (error: string): void => {
    if (monotonicMs() - warnedAt < WARN_EVERY_MS) return;
    warnedAt = monotonicMs();
    warn(logLine('hook failed', { hook: name, error }));
  };
  return (info) => {
    if (unfinished >= MAX_UNFINISHED)
      return warnThrottled(`${unfinished} calls are unfinished, so further calls are dropped`);
    unfinished += 1;
    const end = calls.begin();
    setImmediate(async () => {
      try {
        await runDetached(() => hook(info));
      } catch (error) {
        warnThrottled(describeError(error));
      }
      unfinished -= 1;
      end();
    });
  };
}
