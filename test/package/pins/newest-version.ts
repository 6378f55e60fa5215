import semver from 'semver';
import library from '../../../libs/outbox/package.json' with { type: 'json' };
import { SUPPORTED_VERSIONS } from '../../../libs/outbox/src/core/support/optional-packages.js';

export interface PublishedVersion {
  readonly version: string;
  readonly engines?: { readonly node?: string };
}

/** Packages that stay behind on purpose. */
const HELD_BACK: Readonly<Record<string, string>> = {
  // The types describe the oldest supported Node.
  '@types/node': '20.19',
  // TypeDoc and the tests use the compiler API of this version. The alias `typescript-7` compiles the library.
  typescript: '6',
  // Earlier releases computed their stored digests with this version, and a test compares with it.
  canonicalize: '2.1.0',
  'amqplib-0.10': '0.10.5',
  'ioredis-5': '5',
  'typescript-7': '7',
};

const RANGES: Readonly<Record<string, string>> = {
  ...library.peerDependencies,
  ...Object.fromEntries(
    Object.entries(SUPPORTED_VERSIONS).map(([name, [lowest, major = '*']]) => [name, `${lowest} - ${major}`]),
  ),
};

const [, NEWEST_NEST] = SUPPORTED_VERSIONS['@nestjs/microservices'];

/** Whether applications run the library with this package. Nest reaches RabbitMQ through amqp-connection-manager. */
export function isPeer(name: string): boolean {
  const peers = { ...library.peerDependencies, ...library.peerDependenciesMeta };
  return name in peers || /nestjs|^typeorm-transactional$|^amqp-connection-manager$/.test(name);
}

interface Pin {
  readonly name: string;
  readonly pinned: string;
  readonly node: string;
  /** Also considers versions that the library does not support yet. */
  readonly allowsUnsupported?: boolean | undefined;
}

/** Returns the newest stable version that the library supports and that runs on this Node. It is never below `pinned`. */
export function newestVersion(
  { name, pinned, node, allowsUnsupported }: Pin,
  published: readonly PublishedVersion[],
): string {
  const supportedRange = RANGES[name] ?? (name.startsWith('@nestjs/') ? `<=${NEWEST_NEST}` : '*');
  const range = HELD_BACK[name] ?? (allowsUnsupported ? '*' : supportedRange);
  const supported = published.filter(({ version }) => semver.gte(version, pinned) && semver.satisfies(version, range));
  const runnable = supported.filter(({ engines }) => semver.satisfies(node, engines?.node ?? '*'));
  // If even the pinned version needs a later Node, the tests run it on one, or in a browser.
  const versions = (runnable.length > 0 ? runnable : supported).map(({ version }) => version);
  return semver.rsort(versions)[0] ?? pinned;
}
