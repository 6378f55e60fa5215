import { basename } from 'node:path';
import { shellWord } from '../core/support/log-text.js';
import type { ConnectionOptions } from './session.js';
import { printable } from './terminal.js';

/** A command to paste into a shell. It selects the same tables as the running command, and omits undefined flags. */
export function commandLine(
  words: readonly string[],
  flags: Readonly<Record<string, string | undefined>>,
  { config, dotenv, url, schema }: ConnectionOptions,
): string {
  const all = Object.entries({ ...flags, config, dotenv, url: url && withoutPassword(url), schema });
  const given = all.flatMap(([flag, value]) => (value === undefined ? [] : [`--${flag}`, value]));
  return printable([...launcher(), 'outbox', ...words, ...given].map(shellWord).join(' '));
}

/** A package manager puts `outbox` on the path only for the command that it runs, so the next command needs one too. */
function launcher(): string[] {
  const isStartedAsOutbox = basename(process.argv[1] ?? '', '.js') === 'outbox';
  return isStartedAsOutbox && process.env.npm_command === 'exec' ? ['npx'] : [];
}

/** Output ends up in logs and tickets. A URL that cannot be parsed may hide its password anywhere. */
function withoutPassword(text: string): string {
  if (!URL.canParse(text)) return '<url>';
  const url = new URL(text);
  url.password = '';
  for (const name of ['password', 'sslpassword']) url.searchParams.delete(name);
  return url.href;
}
