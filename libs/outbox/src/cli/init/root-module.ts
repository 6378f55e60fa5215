import type ts from 'typescript';
import { CannotEdit } from './cannot-edit.js';
import type { SourceText } from './source-text.js';

/** `imports: [ … ]` of the root module; undefined when it has none yet. */
export interface RootModule {
  readonly options: ts.ObjectLiteralExpression;
  readonly imports: ts.ArrayLiteralExpression | undefined;
}

/** @throws CannotEdit unless the file has one module with a literal of options. */
export function findRootModule(source: SourceText): RootModule {
  const { compiler, tree, path } = source;
  const modules = tree.statements.filter(compiler.isClassDeclaration).flatMap((statement) => {
    const decorator = moduleDecorator(source, statement);
    return decorator === undefined ? [] : [{ name: statement.name?.text, decorator }];
  });
  const root = modules.length === 1 ? modules[0] : modules.find(({ name }) => name === 'AppModule');
  if (root === undefined) {
    throw new CannotEdit(
      `${path} has ${modules.length === 0 ? 'no class' : 'several classes'} with @Module. Specify the file of the root module with --module.`,
    );
  }
  const [options, ...more] = root.decorator.arguments;
  if (options === undefined || more.length > 0 || !compiler.isObjectLiteralExpression(options)) {
    throw new CannotEdit(`${path}: the @Module argument of ${root.name} is not an object literal.`);
  }
  return { options, imports: importsOf(source, options) };
}

function moduleDecorator({ compiler }: SourceText, statement: ts.ClassDeclaration): ts.CallExpression | undefined {
  return compiler
    .getDecorators(statement)
    ?.map(({ expression }) => expression)
    .filter(compiler.isCallExpression)
    .find(({ expression }) => compiler.isIdentifier(expression) && expression.text === 'Module');
}

function importsOf(
  { compiler, path }: SourceText,
  options: ts.ObjectLiteralExpression,
): ts.ArrayLiteralExpression | undefined {
  if (options.properties.some(compiler.isSpreadAssignment)) {
    throw new CannotEdit(`${path}: the @Module argument uses spread syntax ("...").`);
  }
  const property = options.properties.find(({ name }) => name?.getText() === 'imports');
  if (property === undefined) return undefined;
  if (compiler.isPropertyAssignment(property) && compiler.isArrayLiteralExpression(property.initializer)) {
    return property.initializer;
  }
  throw new CannotEdit(`${path}: "imports" of @Module is not an array literal.`);
}
