export { inboxComponent } from './inbox-component.js';
export {
  type InboxMigrationOptions,
  type InboxSchemaOptions,
  inboxMigrations,
  inboxSchemaSql,
  resolveInboxNames,
} from './inbox-schema.js';
export { outboxComponent } from './outbox-component.js';
export { latestVersion, type SchemaComponent } from './schema-component.js';
export { ensureSchema, migrate, pendingSteps, readVersion } from './schema-guard.js';
export { componentSql, type OutboxSchemaOptions, outboxSchemaSql, type SchemaSqlOptions } from './schema-sql.js';
export type { SchemaVersion } from './schema-version.js';
export { type MigrationClass, outboxMigrations } from './typeorm-migrations.js';
export { outboxWakeUpTriggerDownSql, outboxWakeUpTriggerSql } from './wake-up-trigger.js';
