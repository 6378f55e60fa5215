import type ts from 'typescript';
import { CannotEdit } from './cannot-edit.js';
import { descendants } from './descendants.js';
import type { SourceText } from './source-text.js';

/** Options of a DataSource, as they stand in a source file. */
export interface DataSourceLiteral {
  readonly source: SourceText;
  readonly options: ts.ObjectLiteralExpression;
  /** Undefined when the application has no migrations yet. */
  readonly migrations: ts.ArrayLiteralExpression | undefined;
  /** Source text of `migrationsRun`; undefined when nothing is said. */
  readonly migrationsRun: string | undefined;
}

/**
 * Where migrations are registered: every literal that has some, otherwise the only one. An application often has two, one
 * for itself and one for TypeORM's command line.
 *
 * @throws CannotEdit when none is found, or it is not clear which one is meant.
 */
export function findDataSourceOptions(sources: readonly SourceText[]): readonly DataSourceLiteral[] {
  const certain = sources.flatMap((source) => literalsIn(source, isOfPostgres));
  // A computed type may be that of a second, different database, so it counts only if no other options are found.
  const literals = certain.length > 0 ? certain : sources.flatMap((source) => literalsIn(source, hasComputedType));
  const [first] = literals;
  if (first === undefined) {
    throw new CannotEdit("no options of a DataSource with type: 'postgres' were found in the root module's folder.");
  }
  const named = literals.find(({ options }) => options.properties.some(({ name }) => name?.getText() === 'name'));
  if (named !== undefined) {
    throw new CannotEdit(`${named.source.path} has a named DataSource, so the DataSource for the outbox is ambiguous.`);
  }
  const withMigrations = literals.filter(({ migrations }) => migrations !== undefined);
  if (withMigrations.length > 0) return withMigrations;
  if (literals.length === 1) return [first];
  const places = literals.map(({ source }) => source.path).join(', ');
  throw new CannotEdit(`there are several DataSources (${places}), and none of them has "migrations" yet.`);
}

function literalsIn(source: SourceText, matches: typeof isOfPostgres): DataSourceLiteral[] {
  const { compiler, tree } = source;
  return descendants(tree)
    .filter(compiler.isObjectLiteralExpression)
    .filter((options) => matches(source, options))
    .map((options) => ({
      source,
      options,
      migrations: migrationsOf(source, options),
      migrationsRun: property(options, 'migrationsRun')?.getText(),
    }));
}

/** `type: 'postgres'`, also with `as const`. Columns and other things have a type too, but not this one. */
function isOfPostgres({ compiler }: SourceText, options: ts.ObjectLiteralExpression): boolean {
  const type = property(options, 'type');
  if (type === undefined || !compiler.isPropertyAssignment(type)) return false;
  const value = compiler.isAsExpression(type.initializer) ? type.initializer.expression : type.initializer;
  return compiler.isStringLiteralLike(value) && value.text === 'postgres';
}

const TYPEORM_KEYS = ['entities', 'autoLoadEntities', 'migrations', 'migrationsRun'];
const TYPEORM_CALL = /^(TypeOrmModule\.forRoot(Async)?|DataSource)$/;
const TYPEORM_TYPE = /(DataSource|TypeOrmModule|PostgresConnection)Options\b/;

/** Options whose `type` is known only at run time are recognized by their other keys, or by where they are used. */
function hasComputedType(source: SourceText, options: ts.ObjectLiteralExpression): boolean {
  const { compiler } = source;
  const type = property(options, 'type');
  if (type === undefined) return false;
  if (compiler.isPropertyAssignment(type)) {
    const value = compiler.isAsExpression(type.initializer) ? type.initializer.expression : type.initializer;
    if (compiler.isStringLiteralLike(value)) return false;
  }
  if (TYPEORM_KEYS.some((key) => property(options, key) !== undefined)) return true;
  // Nested options, such as `cache`, have a type too.
  if (compiler.isPropertyAssignment(options.parent)) return false;
  return compiler.findAncestor(options, (node) => takesDataSourceOptions(source, node)) !== undefined;
}

function takesDataSourceOptions({ compiler }: SourceText, node: ts.Node): boolean {
  if (compiler.isCallOrNewExpression(node)) return TYPEORM_CALL.test(node.expression.getText());
  if (compiler.isMethodDeclaration(node) && node.name.getText() === 'createTypeOrmOptions') return true;
  return node.getChildren().some((child) => compiler.isTypeNode(child) && TYPEORM_TYPE.test(child.getText()));
}

function migrationsOf(
  { compiler, path }: SourceText,
  options: ts.ObjectLiteralExpression,
): ts.ArrayLiteralExpression | undefined {
  const found = property(options, 'migrations');
  if (found === undefined) return undefined;
  if (compiler.isPropertyAssignment(found) && compiler.isArrayLiteralExpression(found.initializer)) {
    return found.initializer;
  }
  throw new CannotEdit(`${path}: "migrations" of the DataSource is not an array literal.`);
}

function property(options: ts.ObjectLiteralExpression, name: string): ts.ObjectLiteralElementLike | undefined {
  return options.properties.find((each) => each.name?.getText().replaceAll(/['"]/g, '') === name);
}
