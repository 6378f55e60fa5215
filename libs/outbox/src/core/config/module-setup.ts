import { dirname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type FactoryProvider, type InjectionToken, Logger, type Provider } from '@nestjs/common';
import { ConfigurationError } from '../support/errors.js';
import { findPackage } from '../support/installed-packages.js';

const OPTIONS_ARE_GIVEN = Symbol('nestjs-transactional-outbox:options-are-given');

/**
 * Replaces the provider of `refuseBareImport` in `forRoot` and `forRootAsync`. It reports duplicate packages before any
 * injection can fail.
 */
export const withOptions: FactoryProvider = { provide: OPTIONS_ARE_GIVEN, useFactory: reportDuplicatePeers };

/**
 * Fails startup if the module class is imported without options. The provider has no dependencies, so its error comes
 * before Nest's error about an unresolved dependency.
 */
export function refuseBareImport(name: string): FactoryProvider {
  return {
    provide: OPTIONS_ARE_GIVEN,
    useFactory: () => {
      throw new ConfigurationError(
        `${name} was imported without options, so it has no providers. Import ${name}.forRoot({ … }) or ${name}.forRootAsync({ … }) once, in the root module; the other modules need no import.`,
      );
    },
  };
}

/** What breaks if a package is installed twice. Two copies of class-validator work: they share a global registry. */
const CONSEQUENCES = {
  typeorm: 'The DataSource cannot be injected by its class',
  'class-transformer': '@Type and @Transform on event classes are ignored',
  '@nestjs/common': 'Rejected requests can receive the wrong status',
  '@nestjs/core': "Nest's own providers cannot be injected",
  '@nestjs/microservices': 'Broker servers may not be recognized',
  '@nestjs/terminus': 'The health indicator may not be recognized',
};

/** Logs instead of throwing: a bundler's alias can merge the copies, and some applications work with both. */
function reportDuplicatePeers(): void {
  for (const [name, consequence] of Object.entries(CONSEQUENCES)) {
    const description = describeCopies(name, consequence);
    if (description !== undefined) new Logger('Outbox').error(description);
  }
}

/** Provides the application's DataSource as `alias`. If a second copy of TypeORM hides it, the error names both copies. */
export function dataSourceAlias(alias: symbol, dataSource: InjectionToken): Provider {
  const description = describeCopies('typeorm', CONSEQUENCES.typeorm);
  // A name or a symbol is the same token in both copies.
  if (description === undefined || typeof dataSource !== 'function') return { provide: alias, useExisting: dataSource };
  return {
    provide: alias,
    useFactory: (found: unknown) => {
      if (found === undefined) throw new ConfigurationError(description);
      return found;
    },
    inject: [{ token: dataSource, optional: true }],
  };
}

/** Returns an error message if the package is installed twice, and otherwise undefined. */
function describeCopies(name: string, consequence: string): string | undefined {
  const [ofApplication, ofLibrary] = copiesOf(name);
  if (ofApplication === undefined || ofLibrary === undefined || ofApplication === ofLibrary) return undefined;
  return `Two copies of ${name} are installed: the application resolves ${ofApplication}, nestjs-transactional-outbox resolves ${ofLibrary}. ${consequence}. Run "npm dedupe", or install the library from a tarball instead of linking it.`;
}

function copiesOf(name: string): readonly (string | undefined)[] {
  try {
    return [applicationDirectory(), dirname(fileURLToPath(import.meta.url))].map((directory) =>
      findPackage(name, directory),
    );
  } catch {
    return []; // A bundle may have no file URL, and a sandbox may deny access.
  }
}

/** The directory of the main script, unless that belongs to a test runner or a process manager. */
function applicationDirectory(): string {
  const script = process.argv[1];
  return script === undefined || script.includes('node_modules') ? process.cwd() : dirname(script);
}

/** Returns a shorthand for factory providers that inject `source`, and optionally other providers. */
export function providerFrom<Dependencies>(source: InjectionToken) {
  return (
    provide: InjectionToken,
    useFactory: (dependencies: Dependencies, ...others: never[]) => unknown,
    others: readonly InjectionToken[] = [],
  ): Provider => ({ provide, useFactory, inject: [source, ...others] });
}
