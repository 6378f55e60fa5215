import type ts from 'typescript';
import { type Addition, addToList, importFor, LIBRARY, withImports } from './additions.js';
import type { Project } from './project.js';
import { callersOf, descendants, hasInboxRoutes, mentions, type Sources, type SourceText } from './source-text.js';
import { CannotEdit, indent, type Setup, type Step } from './steps.js';

const CLS = '@nestjs-cls/transactional';
const CLS_ADAPTER = '@nestjs-cls/transactional-adapter-typeorm';

type ModuleName = 'InboxModule' | 'OutboxModule';

/** 30 days is the inbox's default deduplication window, so every event that can be replayed is still deduplicated. */
export const RETENTION: Readonly<Record<ModuleName, string>> = {
  InboxModule: 'retention: {}',
  OutboxModule: 'retention: { deliveredForMs: 30 * 86_400_000 }',
};

interface ModuleChoices {
  readonly retention: boolean;
  /** The example's module, if it is new. */
  readonly example: Addition | undefined;
}

export function setUpModules(project: Project, sources: Sources, { retention, example }: ModuleChoices): Setup {
  const { rootModule, all } = sources;
  const managers = currentManagerOptions(project, all);
  const additions: Addition[] = [];
  const advice: Step[] = [];
  for (const [name, options] of neededModules(all)) {
    const importer = importerOf(all, name);
    if (importer === undefined) {
      const certain = managers.filter(({ condition }) => condition === undefined);
      additions.push(moduleCall(name, [...options, ...certain, ...(retention ? [plain(RETENTION[name])] : [])]));
    } else if (retention && !mentions([importer], 'retention')) {
      advice.push(optional(`In ${importer.path}, add to the options of ${name}:`, `${RETENTION[name]},`));
    }
  }
  if (!mentions(all, 'currentManager')) {
    const outbox = importerOf(all, 'OutboxModule');
    const unwritten = managers.filter(({ condition }) => outbox !== undefined || condition !== undefined);
    advice.push(...unwritten.map((option) => currentManagerStep(option, outbox ?? rootModule)));
  }
  if (importerOf(all, 'InboxModule') === undefined && hasInboxRoutes(all)) {
    advice.push(
      optional(
        `In ${rootModule.path}, give InboxModule the secret of your senders, unless every inbox route has a source that verifies them:`,
        "secret: process.env.WEBHOOK_SECRET ?? '',",
      ),
    );
  }
  return {
    manually: additions.length === 0 ? advice : [importStep(rootModule, additions), ...advice],
    edit: () => {
      if (additions.length > 0) addImports(rootModule, example === undefined ? additions : [...additions, example]);
      return advice;
    },
  };
}

/** The modules that the application has or needs, each with the options to write if it is missing. */
export function neededModules(sources: readonly SourceText[]): [ModuleName, Addition[]][] {
  const outbox: [ModuleName, Addition[]] = ['OutboxModule', [plain('listeners: true')]];
  if (importerOf(sources, 'OutboxModule') !== undefined && !sources.some(hasBuiltInListeners)) {
    return [['InboxModule', [plain('globalEnhancers: false')]], outbox];
  }
  const receivesEvents = callersOf(sources, 'Inbox').length > 0 || mentions(sources, 'InboxGuard', 'InboxModule');
  return receivesEvents ? [['InboxModule', []], outbox] : [outbox];
}

/** Whether the file sets `listeners` to true, or to settings without a transport. */
function hasBuiltInListeners({ compiler, tree }: SourceText): boolean {
  return descendants(tree)
    .filter(compiler.isPropertyAssignment)
    .filter(({ name }) => name.getText() === 'listeners')
    .some(({ initializer }) => /^(true\b|\{(?!.*\btransport\b))/s.test(initializer.getText()));
}

export function importerOf(sources: readonly SourceText[], name: ModuleName): SourceText | undefined {
  return callersOf(sources, `${name}.forRoot`, `${name}.forRootAsync`)[0];
}

function moduleCall(name: ModuleName, options: readonly Addition[]): Addition {
  const literal = options.length === 1 ? `{ ${options[0]?.code} }` : `{\n${listed(options)}\n}`;
  return {
    code: `${name}.forRoot(${options.length === 0 ? '{}' : literal})`,
    imports: [[name, LIBRARY], ...options.flatMap(({ imports }) => imports)],
  };
}

function addImports(source: SourceText, additions: readonly Addition[]): void {
  const { options, imports } = findRootModule(source);
  importFor(source, additions);
  if (imports === undefined) addToList(source, options, [`imports: [\n${listed(additions)}\n]`]);
  else
    addToList(
      source,
      imports,
      additions.map(({ code }) => code),
    );
}

function importStep({ path }: SourceText, additions: readonly Addition[]): Step {
  const code = withImports(additions, additions.map((addition) => `${addition.code},`).join('\n'));
  return { instruction: `In ${path}, add to the "imports" of the root module:`, code, isRequired: true };
}

function currentManagerStep(option: CurrentManagerOption, { path }: SourceText): Step {
  const where = option.condition === undefined ? `In ${path}` : `${option.condition}: in ${path}`;
  return optional(
    `${where}, add to the options of OutboxModule and of any InboxModule, so that they join the transactions of ${option.library}:`,
    withImports([option], `${option.code},`),
  );
}

function listed(additions: readonly Addition[]): string {
  return additions.map(({ code }) => `${indent(code, 2)},`).join('\n');
}

function plain(code: string): Addition {
  return { code, imports: [] };
}

function optional(instruction: string, code: string): Step {
  return { instruction, code, isRequired: false };
}

/** The argument of the root module's `@Module()`, and its `imports` array if there is one. */
interface RootModule {
  readonly options: ts.ObjectLiteralExpression;
  readonly imports: ts.ArrayLiteralExpression | undefined;
}

function findRootModule(source: SourceText): RootModule {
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

/** The `currentManager` option for a transaction library. */
interface CurrentManagerOption extends Addition {
  readonly library: string;
  /** What the user must check first. Undefined if the option can be written as it is. */
  readonly condition?: string;
}

function currentManagerOptions(project: Project, sources: readonly SourceText[]): CurrentManagerOption[] {
  const options: CurrentManagerOption[] = [];
  if (project.dependencies.has('typeorm-transactional')) {
    options.push({
      library: 'typeorm-transactional',
      code: 'currentManager: (dataSource) => dataSource.manager',
      imports: [],
    });
  }
  if (project.dependencies.has(CLS) && project.dependencies.has(CLS_ADAPTER)) options.push(nestjsClsOption(sources));
  if (options.length < 2) return options;
  return options.map((option) => ({ condition: `If your transactions come from ${option.library}`, ...option }));
}

/** `getInstance()` throws unless the plugin is registered without a connection name. */
function nestjsClsOption(sources: readonly SourceText[]): CurrentManagerOption {
  const option: CurrentManagerOption = {
    library: CLS,
    code: 'currentManager: () => TransactionHost.getInstance<TransactionalAdapterTypeOrm>().tx',
    imports: [
      ['TransactionHost', CLS],
      ['TransactionalAdapterTypeOrm', CLS_ADAPTER],
    ],
  };
  const registrations = sources.filter((source) => mentions([source], 'ClsPluginTransactional'));
  if (registrations.length === 0) return { ...option, condition: 'If you register ClsPluginTransactional' };
  if (!mentions(registrations, 'connectionName')) return option;
  return { ...option, condition: "With the plugin's connectionName as the argument of getInstance()" };
}
