import library from '../../libs/outbox/package.json' with { type: 'json' };
import registered from '../../libs/outbox/subpaths.json' with { type: 'json' };

interface Subpath {
  readonly folder: string;
  /** Packages that only this folder may import. */
  readonly clients?: readonly string[];
  /** The clients are loaded on first use, not with the entry. */
  readonly isLazy?: boolean;
}

const subpaths: Readonly<Record<string, Subpath>> = registered;

/** Every client library, with the subpath that may import it. */
export const clients = Object.entries(subpaths).flatMap(([subpath, { clients: names = [], isLazy = false }]) =>
  names.map((name) => ({ name, subpath, isLazy })),
);

export interface Entry {
  /** As in `exports`: `.` or `./http`. */
  readonly subpath: string;
  /** As in an import. */
  readonly specifier: string;
  readonly types: string;
  readonly code: string;
}

/** Every entry of the package that is code. */
export const entries: readonly Entry[] = Object.entries(library.exports).flatMap(([subpath, target]) =>
  typeof target === 'string'
    ? []
    : [{ subpath, specifier: `${library.name}${subpath.slice(1)}`, types: target.types, code: target.default }],
);

export const optionalPeers: readonly string[] = Object.keys(library.peerDependenciesMeta);

/** The optional peers that importing an entry is expected to load. */
export function peersOf(entry: Entry): string[] {
  const own = clients.filter(({ subpath, isLazy }) => !isLazy && `${entry.subpath}/`.startsWith(`./${subpath}/`));
  const names = own.map(({ name }) => name).filter((name) => optionalPeers.includes(name));
  if (entry.subpath === './bullmq') names.push('ioredis');
  return [...names, ...(entry.subpath.endsWith('/server') ? ['@nestjs/microservices'] : [])].sort();
}
