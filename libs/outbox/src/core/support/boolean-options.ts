import { Logger } from '@nestjs/common';

/** How the code that uses a boolean option reads a value of another type. `options` is the object that has the option. */
export type CountsAs = (value: unknown, options: Readonly<Record<string, unknown>>) => boolean | 'unset';

export function isNotBoolean(value: unknown): boolean {
  return value !== undefined && value !== null && typeof value !== 'boolean';
}

/**
 * Such a value is usually the text of an environment variable. It keeps its effect, because parsing it would stop or open
 * running deployments. It is not logged, because it can be a secret.
 */
export function warnAboutNonBoolean(owner: string, path: string, effect: ReturnType<CountsAs>): void {
  new Logger('Outbox').warn(
    `${owner}: "${path}" is not a boolean, and counts as ${effect}. Pass true or false. To convert an environment variable, use value !== 'false' if the option is on by default, and value === 'true' if it is off. An empty variable then gives the default.`,
  );
}
