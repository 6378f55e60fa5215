import type ts from 'typescript';
import { descendants, type Sources, type SourceText } from './source-text.js';
import { CannotEdit } from './steps.js';

export interface DataSourceLiteral {
  readonly source: SourceText;
  readonly options: ts.ObjectLiteralExpression;
  readonly hasMigrations: boolean;
  /** Undefined if `migrations` is missing or is not an array literal in this file. */
  readonly migrations: ts.ArrayLiteralExpression | undefined;
  /** Set if `migrations` is a variable that can be copied: the property, and the code that spreads its migrations. */
  readonly variable: { readonly property: ts.Node; readonly spread: string } | undefined;
  /** The source text of `migrationsRun`, if the option is set. */
  readonly migrationsRun: string | undefined;
}

/** Finds the application's DataSources, and DataSources outside its folder with migrations for TypeORM's CLI. */
export function findDataSources({ all, outside }: Sources): readonly DataSourceLiteral[] {
  const inside = all.filter((source) => !outside.includes(source));
  const ofCommandLine = ofPostgres(outside).filter((literal) => literal.hasMigrations && !isNamed(literal));
  return [...ofPostgres(inside), ...ofCommandLine];
}

function ofPostgres(sources: readonly SourceText[]): DataSourceLiteral[] {
  const certain = sources.flatMap((source) => literalsIn(source, isOfPostgres));
  // Options with a computed `type` may belong to another database, so they count only if no others are found.
  const typed = certain.length > 0 ? certain : sources.flatMap((source) => literalsIn(source, hasComputedType));
  return [...typed, ...sources.flatMap((source) => literalsIn(source, inheritsType))];
}

/**
 * Chooses the DataSources that get the migrations: all that have `migrations`, or else the only DataSource. An
 * application often has two, one for itself and one for TypeORM's command line.
 *
 * @throws CannotEdit if no DataSource is found, or the choice is ambiguous.
 */
export function chooseDataSources(literals: readonly DataSourceLiteral[]): readonly DataSourceLiteral[] {
  const [first] = literals;
  if (first === undefined) {
    throw new CannotEdit("no options of a DataSource with type: 'postgres' were found in the root module's folder.");
  }
  const named = literals.find(isNamed);
  if (named !== undefined) {
    throw new CannotEdit(`${named.source.path} has a named DataSource, so the DataSource for the outbox is ambiguous.`);
  }
  const withMigrations = literals.filter(({ hasMigrations }) => hasMigrations);
  if (withMigrations.length > 0) return withMigrations;
  if (literals.length === 1) return [first];
  const places = literals.map(({ source }) => source.path).join(', ');
  throw new CannotEdit(`there are several DataSources (${places}), and none of them has "migrations" yet.`);
}

/** The option `schema`, unless it is missing or is `public`. Its `name` is undefined if it is known only at run time. */
export function ownSchemaOf({ source, options }: DataSourceLiteral): { readonly name: string | undefined } | undefined {
  const found = property(options, 'schema');
  if (found === undefined) return undefined;
  const value = expressionOf(source.compiler, found);
  const name = value !== undefined && source.compiler.isStringLiteralLike(value) ? value.text : undefined;
  return name === 'public' || name === '' ? undefined : { name };
}

function isNamed({ options }: DataSourceLiteral): boolean {
  const name = property(options, 'name');
  return name !== undefined && !/:\s*['"]default['"]$/.test(name.getText());
}

function literalsIn(source: SourceText, matches: typeof isOfPostgres): DataSourceLiteral[] {
  const { compiler, tree } = source;
  return descendants(tree)
    .filter(compiler.isObjectLiteralExpression)
    .filter((options) => matches(source, options))
    .map((options) => ({
      source,
      options,
      hasMigrations: property(options, 'migrations') !== undefined,
      migrations: migrationsOf(source, options),
      variable: variableOf(source, options),
      migrationsRun: property(options, 'migrationsRun')?.getText(),
    }));
}

/** Matches `type: 'postgres'`, also with `as const`. Other objects, such as columns, never have this type. */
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

/** Matches `new DataSource({ ...shared, migrations })`, which replaces the migrations of the shared options. */
function inheritsType(source: SourceText, options: ts.ObjectLiteralExpression): boolean {
  const { compiler } = source;
  if (property(options, 'type') !== undefined || property(options, 'migrations') === undefined) return false;
  if (!options.properties.some(compiler.isSpreadAssignment)) return false;
  return compiler.findAncestor(options, (node) => takesDataSourceOptions(source, node)) !== undefined;
}

function takesDataSourceOptions({ compiler }: SourceText, node: ts.Node): boolean {
  if (compiler.isCallOrNewExpression(node)) return TYPEORM_CALL.test(node.expression.getText());
  if (compiler.isMethodDeclaration(node) && node.name.getText() === 'createTypeOrmOptions') return true;
  return node.getChildren().some((child) => compiler.isTypeNode(child) && TYPEORM_TYPE.test(child.getText()));
}

/**
 * Finds the array literal of `migrations`, inline or in a variable that nothing else uses. A variable with a type
 * annotation is skipped, because its type may not allow migration classes.
 */
function migrationsOf(
  { compiler, tree }: SourceText,
  options: ts.ObjectLiteralExpression,
): ts.ArrayLiteralExpression | undefined {
  const found = property(options, 'migrations');
  const value = found && expressionOf(compiler, found);
  if (value === undefined) return undefined;
  if (compiler.isArrayLiteralExpression(value)) return value;
  if (!compiler.isIdentifier(value)) return undefined;
  const uses = descendants(tree)
    .filter(compiler.isIdentifier)
    .filter((one) => one.text === value.text && one !== found?.name && one !== value);
  const declaration = uses.length === 1 ? uses[0]?.parent : undefined;
  if (declaration === undefined || !compiler.isVariableDeclaration(declaration)) return undefined;
  const { type, initializer } = declaration;
  const isPlainList = type === undefined && initializer !== undefined && compiler.isArrayLiteralExpression(initializer);
  return isPlainList ? initializer : undefined;
}

function variableOf(source: SourceText, options: ts.ObjectLiteralExpression): DataSourceLiteral['variable'] {
  const { compiler, tree } = source;
  const found = property(options, 'migrations');
  const value = found && expressionOf(compiler, found);
  if (found === undefined || value === undefined || !compiler.isIdentifier(value)) return undefined;
  const [shape = 'unknown', ...others] = new Set(
    descendants(tree)
      .filter((node) => compiler.isIdentifier(node) && node.text === value.text && node !== value)
      .flatMap((node) => shapeAt(source, node) ?? []),
  );
  if (shape === 'unknown' || others.length > 0) return undefined;
  return { property: found, spread: `...${LISTS[shape](value.text)}` };
}

/** The code that lists a variable's migrations. TypeORM also takes an object of them. */
const LISTS = {
  array: (name: string) => name,
  object: (name: string) => `Object.values(${name})`,
  // An import may also be undefined. Linters reject `?? []` if it cannot be.
  imported: (name: string) => `Object.values(Object.assign({}, ${name}))`,
};

type Shape = keyof typeof LISTS | 'unknown';

/**
 * What one occurrence of a variable's name tells about it. Undefined if it is a property's name or only reads the elements. Any other
 * use may change the list after the edit has copied it.
 */
function shapeAt(source: SourceText, name: ts.Node): Shape | undefined {
  const { compiler } = source;
  const { parent } = name;
  if (compiler.isSpreadElement(parent)) return undefined;
  const isUse = compiler.isShorthandPropertyAssignment(parent) || compiler.isExportSpecifier(parent);
  return isUse || Reflect.get(parent, 'name') !== name ? 'unknown' : shapeOf(source, parent);
}

/** What a declaration tells about its variable. Undefined if the node declares none. */
function shapeOf({ compiler }: SourceText, node: ts.Node): Shape | undefined {
  if (compiler.isNamespaceImport(node)) return 'object';
  if (compiler.isImportSpecifier(node) || compiler.isImportClause(node)) return 'imported';
  if (compiler.isBindingElement(node)) return 'unknown';
  if (!compiler.isVariableDeclaration(node) && !compiler.isParameter(node)) return undefined;
  if (compiler.getCombinedModifierFlags(node) & compiler.ModifierFlags.Export) return 'unknown';
  const { type, initializer } = node;
  if (compiler.isParameter(node) && node.questionToken !== undefined) return 'unknown';
  if (type !== undefined && compiler.isArrayTypeNode(type)) return 'array';
  // Another type, such as that of the option, may allow undefined.
  if (type !== undefined || initializer === undefined) return 'unknown';
  if (compiler.isArrayLiteralExpression(initializer)) return 'array';
  return compiler.isObjectLiteralExpression(initializer) ? 'object' : 'unknown';
}

/** The initializer of a property, or its name in the short form. */
function expressionOf(compiler: SourceText['compiler'], found: ts.ObjectLiteralElementLike): ts.Node | undefined {
  if (compiler.isPropertyAssignment(found)) return found.initializer;
  return compiler.isShorthandPropertyAssignment(found) ? found.name : undefined;
}

function property(options: ts.ObjectLiteralExpression, name: string): ts.ObjectLiteralElementLike | undefined {
  return options.properties.find((each) => each.name?.getText().replaceAll(/['"]/g, '') === name);
}
