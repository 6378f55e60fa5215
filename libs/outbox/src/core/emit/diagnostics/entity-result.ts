import { Logger } from '@nestjs/common';
import { getMetadataArgsStorage } from 'typeorm';
import { currentScopes } from '../../transaction/scope/scope.js';

/** The declarations of `@EmitsEvent` that have had their warning. */
const warned = new WeakSet<object>();

/** Makes the running call remember what it saves, because `save()` returns the plain object that it was given. */
export function rememberSavedObjects(): void {
  const [scope] = currentScopes();
  if (scope !== undefined) scope.saved ??= new WeakSet();
}

/** Warns once if the result of a method, which becomes the payload of its event, is an entity. */
export function warnAboutEntity(result: unknown, name: string, event: string, declaration: object): void {
  const [scope] = currentScopes();
  const entity: unknown = Array.isArray(result) ? result[0] : result;
  if (scope === undefined || warned.has(declaration)) return;
  if (typeof entity !== 'object' || entity === null || entity.constructor?.name === event) return;
  const isEntity =
    scope.saved?.has(entity) || getMetadataArgsStorage().tables.some(({ target }) => target === entity.constructor);
  if (!isEntity) return;
  warned.add(declaration);
  const fields = Object.entries(entity).flatMap(([field, value]) => (value === undefined ? [] : field));
  new Logger('Outbox').warn(
    `${name} returns an entity, and its @EmitsEvent has no mapping. The event log therefore stores these fields: ${fields.join(', ')}. Choose the fields of the event: @EmitsEvent(${event}, (entity) => ({ ${fields.includes('id') ? 'id: entity.id' : '…'} })).`,
  );
}
