import { readFileSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import dotenv from 'dotenv';
import type { DataSourceOptions } from 'typeorm';
import { describeError } from '../../core/support/log-text.js';
import { UsageError } from '../cli-error.js';

type Variables = Readonly<Record<string, string | undefined>>;

/** The variables of `file`, or of `.env` if it exists. @throws UsageError when the file cannot be read. */
export function readEnvFile(file: string | undefined, workingDirectory: string): Variables {
  const path = resolve(workingDirectory, file ?? '.env');
  if (file === undefined && !statSync(path, { throwIfNoEntry: false })?.isFile()) return {};
  try {
    const bytes = readFileSync(path);
    // Windows PowerShell writes UTF-16.
    const encoding = bytes[0] === 0xff ? 'utf-16le' : bytes[0] === 0xfe ? 'utf-16be' : 'utf-8';
    return dotenv.parse(new TextDecoder(encoding).decode(bytes));
  } catch (error) {
    throw new UsageError(`cannot read ${path}: ${describeError(error)}.`, error);
  }
}

/** From `DATABASE_URL`, or from a set such as `DB_HOST` and `DB_NAME`. @throws UsageError when they are ambiguous or invalid. */
export function databaseIn(variables: Variables): DataSourceOptions | undefined {
  if (variables.DATABASE_URL) return { type: 'postgres', url: expandUrl(variables.DATABASE_URL, variables) };
  const found = ['DATABASE_', 'DB_', 'POSTGRES_', 'TYPEORM_', 'PG'].flatMap((prefix) => {
    const read = (...names: string[]) => names.map((name) => variables[prefix + name]).find(Boolean);
    const [host, database, port = '5432'] = [read('HOST'), read('NAME', 'DATABASE', 'DB'), read('PORT')];
    if (host === undefined || database === undefined) return [];
    if (!/^\d+$/.test(port))
      throw new UsageError(`${prefix}PORT is ${JSON.stringify(port)}, which is not a port number.`);
    const credentials = { username: read('USERNAME', 'USER'), password: read('PASSWORD', 'PASS') };
    const tls = /^(true|1|require)$/i.test(read('SSL', 'SSL_ENABLED') ?? '') && { ssl: true };
    return [
      { prefix, options: { type: 'postgres', host, port: Number(port), database, ...credentials, ...tls } as const },
    ];
  });
  if (found.length <= 1) return found[0]?.options;
  throw new UsageError(
    `${found.map(({ prefix }) => `${prefix}HOST`).join(' and ')} are set. Select a database with --url or --config.`,
  );
}

function expandUrl(template: string, variables: Variables): string {
  const url = template.replace(/\$\{(\w+)(?::-([^}]*))?\}/g, (_, name: string, fallback?: string) => {
    const value = variables[name] || (fallback ?? variables[name]);
    if (value === undefined) throw new UsageError(`DATABASE_URL refers to ${name}, which is not set.`);
    return value;
  });
  if (/^(postgres(ql)?:|socket:|\/)/i.test(url)) return url;
  throw new UsageError(
    'DATABASE_URL in the environment file does not start with postgres://. Check its value and quotes.',
  );
}
