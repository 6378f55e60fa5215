import { spawnSync } from 'node:child_process';
import { onTestFinished, vi } from 'vitest';

/** The words that a shell would pass to a command, or undefined if it refuses the line. The command does not run. */
export function shellWords(line: string, env: Readonly<Record<string, string>> = {}): string[] | undefined {
  const { status, stdout } = spawnSync('/bin/sh', ['-c', `printf '%s\\0' ${line}`], { env, encoding: 'utf8' });
  return status === 0 ? stdout.split('\0').slice(0, -1) : undefined;
}

/** The arguments of each `outbox` command that an output suggests on a line of its own. */
export function suggestedCommands(output: string): string[][] {
  return (output.match(/(?<=^ +outbox ).*/gm) ?? []).map((line) => shellWords(line) ?? []);
}

/** Sets `PGPASSWORD` for this test, because a suggested command omits the password of its URL. */
export function exportPassword(url: string): void {
  vi.stubEnv('PGPASSWORD', new URL(url).password);
  onTestFinished(() => void vi.unstubAllEnvs());
}
