import { basename } from 'node:path';
import { shellWord } from '../core/support/log-text.js';

export interface ConnectionOptions {
  readonly config?: string;
  readonly dotenv?: string;
  readonly url?: string;
  readonly schema?: string;
}

/** A command to paste into a shell. It selects the same tables as the running command, and omits undefined flags. */
export function commandLine(
  words: readonly string[],
  flags: Readonly<Record<string, string | undefined>>,
  connection: ConnectionOptions,
): string {
  return shellText([...launcher(), 'outbox', ...words, ...flagWords(flags), ...connectionWords(connection)]);
}

/** The flags that select the same tables as the running command. */
export function connectionFlags(connection: ConnectionOptions): string {
  return shellText(connectionWords(connection));
}

const SHELL_WORD = String.raw`(?:[\w.:/@-]|'[^']*'|\\')+`;

/** A command in backticks or double quotes, or the `retire` of `leftoverAdvice`. One with a `<placeholder>` does not match. */
const ADVISED_COMMAND = new RegExp(
  `(?<=[\`"])outbox(?: ${SHELL_WORD})+(?=[\`"])|outbox retire ${SHELL_WORD} --reason '[^']*'(?: --schema ${SHELL_WORD})?`,
  'g',
);

/** Completes the commands in advice that the application also logs, so that they select the tables of the running command. */
export function forSameTables(advice: string, connection: ConnectionOptions): string {
  return advice.replaceAll(ADVISED_COMMAND, (command) => {
    const lacking = command.includes(' --schema ') ? { ...connection, schema: undefined } : connection;
    return [...launcher(), command, connectionFlags(lacking)].join(' ').trimEnd();
  });
}

function connectionWords({ config, dotenv, url, schema }: ConnectionOptions): string[] {
  return flagWords({ config, dotenv, url: url && withoutPassword(url), schema });
}

function flagWords(flags: Readonly<Record<string, string | undefined>>): string[] {
  return Object.entries(flags).flatMap(([flag, value]) => (value === undefined ? [] : [`--${flag}`, value]));
}

function shellText(words: readonly string[]): string {
  return words.map(shellWord).join(' ');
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
