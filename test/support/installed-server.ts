import { findServer, prerequisitesOf, type ServerName } from 'local-servers';

export interface InstalledServer {
  /** Whether its tests are skipped. Never true in CI, where they fail instead. */
  readonly mayLack: boolean;
  /** Its jars, or the prefix that has its `bin`. Throws when it is not installed. */
  folder(): string;
}

/** A server that the runner installs before the tests start. Pass a literal: the runner finds the name in the source. */
export function installedServer(name: ServerName): InstalledServer {
  const folder = findServer(name);
  const advice = `Install ${prerequisitesOf(name)}, then run the tests again.`;
  const mayLack = folder === undefined && !process.env.CI;
  if (mayLack) console.warn(`\n${name} IS NOT INSTALLED: its tests are SKIPPED. ${advice}\n`);
  return {
    mayLack,
    folder() {
      if (folder === undefined) throw new Error(`${name} is not installed. ${advice}`);
      return folder;
    },
  };
}
