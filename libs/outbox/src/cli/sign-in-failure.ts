import { unescape as percentDecode } from 'node:querystring';
import type { DataSourceOptions } from 'typeorm';
import { hasErrorCode } from '../core/database/sql-state.js';
import type { Variables } from './configuration/tls-variables.js';

/** The login is invalid, or its role lacks the CONNECT privilege. */
const REJECTED_LOGIN = /^(28...|42501)$/;

/** node-postgres has no code for a missing password, and PgBouncer has one code for all of its errors. */
const WITHOUT_OWN_CODE = /^SASL: .*client password must be|^(SASL|password) authentication failed$/;

export function isSignInFailure(error: unknown): boolean {
  return hasErrorCode(error, REJECTED_LOGIN) || (error instanceof Error && WITHOUT_OWN_CODE.test(error.message));
}

/**
 * Advice if the user or the password seems to refer to a variable. It quotes only a value that is nothing but a reference,
 * with braces or to a variable that is set. Any other may be the password itself.
 */
export function adviseOnReferences(options: DataSourceOptions, readVariables: () => Variables): string[] {
  return Object.entries(loginOf(options)).flatMap(([part, value]) => {
    if (typeof value !== 'string' || !/\$\{?[a-z_]/i.test(value)) return [];
    const isReference = /^\$\{\w+\}$/.test(value) || (/^\$\w+$/.test(value) && value.slice(1) in readVariables());
    const found = isReference ? `The ${part} is ${value}, which` : `A $NAME in the ${part}`;
    return `${found} was sent as typed. The command expands only \${NAME}, in an environment file that it reads, if NAME is set.`;
  });
}

function loginOf(options: DataSourceOptions): { readonly user?: unknown; readonly password?: unknown } {
  if (options.type !== 'postgres') return {};
  const { url = '', username, password } = options.replication?.master ?? options;
  const inUrl = URL.canParse(url) ? new URL(url) : undefined;
  return {
    user: percentDecode(inUrl?.username ?? '') || username,
    password: percentDecode(inUrl?.password ?? '') || password,
  };
}
