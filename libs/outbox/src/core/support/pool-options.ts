/** The options of a pg.Pool, for a connection outside it. pg-pool hides `password` and `ssl` from a spread. */
export function copyPoolOptions(options: Readonly<Record<string, unknown>>): Record<string, unknown> {
  return { ...options, password: options.password, ssl: options.ssl };
}
