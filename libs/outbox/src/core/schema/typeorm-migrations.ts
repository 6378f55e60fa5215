import { createHash } from 'node:crypto';
import type { MigrationInterface, QueryRunner } from 'typeorm';
import { hasDefaultNames, type SchemaComponent, type SchemaStep } from './component.js';
import { applyStep, revertStep } from './migrate.js';
import { requireMigrationSchema } from './named-schema.js';
import { type OutboxSchemaOptions, outboxComponent, resolveOutboxNames } from './outbox-schema.js';

/** A migration class for the `migrations` option of a DataSource. */
export type MigrationClass = new () => MigrationInterface;

/** Steps sort by this time stamp in TypeORM's history; step n of a component is n seconds after it. */
const FIRST_TIMESTAMP = { outbox: 1_764_400_000_000, inbox: 1_764_410_000_000 } as const;

/** Returns the outbox's TypeORM migration classes, one for each schema version. */
export function outboxMigrations(options: OutboxSchemaOptions = {}): MigrationClass[] {
  return componentMigrations(outboxComponent(resolveOutboxNames(options)), options.schema);
}

/** @param schema the option as it was given. */
export function componentMigrations(component: SchemaComponent, schema?: string): MigrationClass[] {
  return component.steps.map((step) => migrationClass(component, step, schema));
}

function migrationClass(component: SchemaComponent, step: SchemaStep, schema: string | undefined): MigrationClass {
  const timestamp = FIRST_TIMESTAMP[component.name] + step.version * 1000;
  const words = `${component.name}-${step.name}`.split('-');
  const title = words.map((word) => word.charAt(0).toUpperCase() + word.slice(1)).join('');
  const name = `${title}${placeOf(component)}${timestamp}`;
  const user = `the call that lists the ${component.name} migrations`;
  return class implements MigrationInterface {
    readonly name = name;
    async up(runner: QueryRunner): Promise<void> {
      requireMigrationSchema(runner, schema, user);
      return applyStep(runner, component, step);
    }
    async down(runner: QueryRunner): Promise<void> {
      requireMigrationSchema(runner, schema, user);
      return revertStep(runner, component, step);
    }
  };
}

/** TypeORM identifies a migration by its name, so each set of tables with custom names gets its own suffix. */
function placeOf(component: SchemaComponent): string {
  if (hasDefaultNames(component)) return '';
  return `_${createHash('sha256').update(`${component.schema} ${component.key}`).digest('hex').slice(0, 8)}_`;
}
