import { fileURLToPath } from 'node:url';
import { Logger } from '@nestjs/common';
import { installedVersion } from './installed-packages.js';

/**
 * The lowest supported version of each optional package, and its highest supported major version. The manifest lists them
 * only in `peerDependenciesMeta`: npm would enforce a range, and the peers of its newest version, even on applications that do
 * not use the package with this library. pnpm and Yarn link them all the same.
 */
export const SUPPORTED_VERSIONS = {
  '@aws-sdk/client-sqs': ['3.0.0', 3],
  '@nats-io/jetstream': ['3.0.0', 3],
  '@nats-io/transport-node': ['3.0.0', 3],
  '@nestjs/microservices': ['10.4.0', 12],
  '@nestjs/schedule': ['4.0.0', 12],
  '@nestjs/terminus': ['10.2.0', 12],
  '@platformatic/kafka': ['1.0.0'],
  amqplib: ['0.10.5', 2],
  cron: ['3.1.0', 5],
  ioredis: ['5.4.0', 6],
  kafkajs: ['2.2.4', 2],
  'pg-logical-replication': ['2.3.0', 2],
  typescript: ['5.0.0'],
} as const;

type OptionalPackage = keyof typeof SUPPORTED_VERSIONS;

/** Call it where the packages are used. */
export function warnAboutVersions(...names: readonly OptionalPackage[]): void {
  for (const name of names) {
    const version = importedVersion(name);
    const problem = version && describeUnsupported(name, version);
    if (problem) new Logger('Outbox').warn(problem);
  }
}

/** Undefined for a supported version. No prerelease is supported. */
export function describeUnsupported(name: OptionalPackage, version: string): string | undefined {
  const [lowest, highestMajor]: readonly [string, number?] = SUPPORTED_VERSIONS[name];
  const isTooOld = version.localeCompare(lowest, 'en', { numeric: true }) < 0;
  const isTooNew = highestMajor !== undefined && Number.parseInt(version, 10) > highestMajor;
  if (!isTooOld && !isTooNew && !/^[\d.]+-/.test(version)) return undefined;
  const limit = highestMajor === undefined ? 'on' : `to ${highestMajor}.x`;
  return `${name} ${version} is not supported by nestjs-transactional-outbox. Install a stable version from ${lowest} ${limit}.`;
}

export function importedVersion(name: string): string | undefined {
  try {
    return installedVersion(name, fileURLToPath(import.meta.url));
  } catch {
    return undefined; // A bundle may have no file URL.
  }
}
