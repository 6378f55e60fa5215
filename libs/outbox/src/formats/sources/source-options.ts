import type {
  InboxSource,
  SignedSourceOptions,
  SourceMessage,
  SourceOptions,
  TimestampedSourceOptions,
} from '../../core/inbox/inbox-source.js';
import { ConfigurationError } from '../../core/support/errors.js';
import { type OptionNames, wholeNumber } from '../../core/support/options.js';

export const SOURCE_OPTION_NAMES: OptionNames<SourceOptions> = { map: true };
export const SIGNED_OPTION_NAMES: OptionNames<SignedSourceOptions> = { ...SOURCE_OPTION_NAMES, secret: 'opaque' };
export const TIMESTAMPED_OPTION_NAMES: OptionNames<TimestampedSourceOptions> = {
  ...SIGNED_OPTION_NAMES,
  toleranceSeconds: true,
};

export function secretsOf(source: string, options: SignedSourceOptions): readonly string[] {
  const secrets = [options?.secret ?? []].flat();
  if (secrets.length > 0 && secrets.every((secret) => typeof secret === 'string' && secret.trim() !== ''))
    return secrets;
  throw new ConfigurationError(
    `${source}: "secret" is missing or empty. Decorators run before ConfigModule loads .env; use source: { inject: [ConfigService], useFactory } in that case.`,
  );
}

export function toleranceSecondsOf({ toleranceSeconds }: TimestampedSourceOptions): number {
  return wholeNumber('toleranceSeconds', toleranceSeconds, 300, 1, 86_400);
}

/** The `read` method of a source. A built-in one can also find the type of a message that it cannot read. */
export type Reader = InboxSource['read'] & { readonly typeOf?: (message: SourceMessage) => unknown };

/** Applies the option `map` to a built-in reader. `typeOf` is dropped in that case, because `map` can replace the type. */
export function mapped({ map }: SourceOptions, read: InboxSource['read'], typeOf?: Reader['typeOf']): Reader {
  const reader: Reader = (message) => {
    const event = read(message);
    return { ...event, ...map?.(event.payload, message) };
  };
  return map ? reader : Object.assign(reader, { typeOf });
}
