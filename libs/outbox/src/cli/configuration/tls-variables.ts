import { UsageError } from '../terminal.js';

export type Variables = Readonly<Record<string, string | undefined>>;

interface TlsOptions {
  readonly ssl?: true | { readonly rejectUnauthorized: false };
}

const TLS_VARIABLE =
  /^(DATABASE_|DB_|POSTGRES_|TYPEORM_|PG_?)((USE|ENABLE|REQUIRE)_?)?(SSL|TLS)(_?(MODE|ENABLED?|REQUIRED?))?$/;
const OFF = /^(|false|0|no|off|none|disabled?|allow)$/;
/** As in node-postgres, `prefer` and `require` also verify. */
const VERIFIED = /^(true|1|yes|on|enabled?|prefer(red)?|required?|verify(ca|full))$/;
const UNVERIFIED = 'noverify';

/** A URL with its own mode, or a Unix socket, for which psql ignores TLS settings. */
const IGNORES_VARIABLES = /[?&]sslmode=\w|^(\/|socket:)|[?&]host=(\/|%2[Ff])|(\/\/|@)%2[Ff][^@]*$/;

/**
 * The strictest TLS setting of the variables, for a host or URL.
 *
 * @param readVariables is not called if the address decides.
 * @throws UsageError for an unknown value.
 */
export function tlsFor(address: string, readVariables: () => readonly Variables[]): TlsOptions {
  if (IGNORES_VARIABLES.test(address)) return {};
  const modes = readVariables()
    .flatMap((variables) => Object.entries(variables))
    .filter(([name]) => TLS_VARIABLE.test(name))
    .map(([name, value = '']) => {
      const mode = value.toLowerCase().replaceAll(/[\s_-]/g, '');
      if (OFF.test(mode) || VERIFIED.test(mode) || mode === UNVERIFIED) return mode;
      throw new UsageError(`${name} has an unknown value. Set it to verify-full, no-verify or disable.`);
    });
  if (modes.some((mode) => VERIFIED.test(mode))) return { ssl: true };
  return modes.includes(UNVERIFIED) ? { ssl: { rejectUnauthorized: false } } : {};
}
