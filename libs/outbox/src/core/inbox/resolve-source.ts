import type { InjectionToken } from '@nestjs/common';
import { describeError } from '../support/errors/describe-error.js';
import { UnexpectedStateError } from '../support/errors/runtime-errors.js';
import { ConfigurationError } from '../support/errors/startup-errors.js';
import type { InboxSource, InboxSourceFactory } from './inbox-source.js';

export type FindProvider = (token: InjectionToken) => unknown;

/** Returns a function that creates the source once. Handlers can be discovered before their providers exist. */
export function lazySource(
  where: string,
  declared: InboxSource | InboxSourceFactory,
  find: FindProvider,
): () => InboxSource {
  let source: InboxSource | undefined;
  return () => {
    try {
      source ??= create(declared, find);
      return source;
    } catch (error) {
      throw new ConfigurationError(`The source of ${where} could not be created: ${describeError(error)}`, error);
    }
  };
}

function create(declared: InboxSource | InboxSourceFactory, find: FindProvider): InboxSource {
  const source: InboxSource =
    'useFactory' in declared
      ? Reflect.apply(declared.useFactory, declared, (declared.inject ?? []).map(find))
      : declared;
  if (typeof source?.read === 'function') return source;
  throw new UnexpectedStateError(
    'Expected an object with a read() method, or a useFactory that returns one synchronously.',
  );
}
