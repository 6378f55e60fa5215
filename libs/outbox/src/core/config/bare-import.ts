import type { FactoryProvider } from '@nestjs/common';
import { ConfigurationError } from '../support/errors/startup-errors.js';
import { reportDuplicatePeers } from './duplicate-peers.js';

const OPTIONS_ARE_GIVEN = Symbol('nestjs-transactional-outbox:options-are-given');

/** What `forRoot` and `forRootAsync` put in the place of the refusal. It also runs before any injection can fail. */
export const withOptions: FactoryProvider = { provide: OPTIONS_ARE_GIVEN, useFactory: reportDuplicatePeers };

/**
 * A provider of the module class itself, which is all that its users get who import the class without options. It depends
 * on nothing, so that it fails before Nest misses what the module would have provided, and says so in its own words.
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
