import { createHash } from 'node:crypto';
import type { MigrationInterface, QueryRunner } from 'typeorm';
import { hasDefaultNames, type SchemaComponent, type SchemaStep } from './component.js';
import { applyStep, revertStep } from './migrate.js';
import { type OutboxSchemaOptions, outboxComponent, resolveOutboxNames } from './outbox-schema.js';

/** A migration class for the `migrations` option of a DataSource. */
export type MigrationClass = new () => MigrationInterface;

/** Steps sort by this time stamp in TypeORM's history; step n of a component is n seconds after it. */
const FIRST_TIMESTAMP = { outbox: 1_764_400_000_000, inbox: 1_764_410_000_000 } as const;

/** Returns the outbox's TypeORM migration classes, one for each schema version. */
export function outboxMigrations(options: OutboxSchemaOptions = {}): MigrationClass[] {
  return componentMigrations(outboxComponent(resolveOutboxNames(options)));
}

export function componentMigrations(component: SchemaComponent): MigrationClass[] {
  return component.steps.map((step) => migrationClass(component, step));
}

function migrationClass(component: SchemaComponent, step: SchemaStep): MigrationClass {
  const timestamp = FIRST_TIMESTAMP[component.name] + step.version * 1000;
  const words = `${component.name}-${step.name}`.split('-');
  const title = words.map((word) => word.charAt(0).toUpperCase() + word.slice(1)).join('');
  const name = `${title}${placeOf(component)}${timestamp}`;
  return class implements MigrationInterface {
    readonly name = name;
    up(runner: QueryRunner): Promise<void> {
      return applyStep(runner, component, step);
    }
    down(runner: QueryRunner): Promise<void> {
      return revertStep(runner, component, step);
    }
  };
}

/** TypeORM identifies a migration by its name, so each set of tables with custom names gets its own suffix. */
function placeOf(component: SchemaComponent): string {
  if (hasDefaultNames(component)) return '';
  return `_${createHash('sha256').update(`${component.schema} ${component.key}`).digest('hex').slice(0, 8)}_`;
}
