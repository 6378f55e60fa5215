import { ConfigurationError } from '../support/errors/startup-errors.js';
import type { EventDefinition, Upcast } from './event-definition.js';
import { copyJson } from './json-object.js';

/** @throws ConfigurationError unless the steps lead to `version` without a gap. */
export function requireUpcastChain(where: string, version: number, upcast: Upcast): void {
  for (let from = version - Object.keys(upcast).length; from < version; from += 1) {
    if (from >= 1 && typeof upcast[from] === 'function') continue;
    throw new ConfigurationError(
      `${where}: "upcast" has the keys ${Object.keys(upcast).join(', ')}, but the class is version ${version}. Give it one function for each earlier version, without gaps; key 1 converts version 1 to version 2.`,
    );
  }
}

/**
 * Chooses among the classes of one type, given in ascending order of version. A class without `upcast` also reads older
 * versions, and newer ones if it is the only class, because most changes only add fields.
 */
export function chooseVersion(classes: readonly EventDefinition[], version: number): EventDefinition | undefined {
  return (
    classes.find((one) => one.version === version) ??
    classes.find(({ upcast }) => upcast?.[version] !== undefined) ??
    classes.find((one) => one.upcast === undefined && (one.version > version || classes.length === 1))
  );
}

/** Converts a copy of the payload to the version of the class. */
export async function upcastPayload(upcast: Upcast, version: number, payload: unknown): Promise<unknown> {
  const step = upcast[version];
  return step === undefined ? payload : upcastPayload(upcast, version + 1, await step(copyJson(payload)));
}
