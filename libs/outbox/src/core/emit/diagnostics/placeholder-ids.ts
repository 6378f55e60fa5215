import { definitionOf, type EventDefinition } from '../../event/definition.js';
import { isPlaceholderId } from '../../event/envelope.js';
import { PropertyWarning } from '../../event/validation/schema-warnings.js';

const PLACEHOLDER = new PropertyWarning(
  'an id or key is blank or a placeholder, such as "undefined", so unrelated events share it. Check its source; TypeORM\'s remove() clears the key of an entity, so read that key first',
);

/** Warns once for each event class whose aggregate id is a placeholder. */
export function warnAboutPlaceholderId(definition: EventDefinition, property: string | symbol, id: string): void {
  if (isPlaceholderId(id)) PLACEHOLDER.logOnce(definition, [String(property)]);
}

/** Like `warnAboutPlaceholderId`, for the keys of an emit. */
export function warnAboutPlaceholderKeys(
  events: readonly object[],
  keys: { readonly cancelKey?: string; readonly dedupeKey?: string },
): void {
  for (const name of ['cancelKey', 'dedupeKey'] as const) {
    if (typeof keys[name] !== 'string' || !isPlaceholderId(keys[name])) continue;
    for (const event of events) PLACEHOLDER.logOnce(definitionOf(event), [name]);
  }
}
