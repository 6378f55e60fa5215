import { basename } from 'node:path';
import type ts from 'typescript';
import { type Addition, importFor, LIBRARY, withImports } from './additions.js';
import { descendants, type SourceText } from './source-text.js';
import { hasInboxRoutes, mentions, type Sources } from './sources.js';
import type { Setup, Step } from './steps.js';

/** The statement `const app = await NestFactory.create(…)`. */
interface Creation {
  readonly statement: ts.Node;
  readonly variable: string;
  readonly servesHttp: boolean;
}

/** Enables shutdown hooks, and the inbox's body parser if there are inbox routes, where the application is created. */
export function setUpBootstrap({ all }: Sources): Setup {
  const entries = all.filter((source) => mentions([source], 'NestFactory'));
  // Other files that create an application are often scripts, which end by themselves.
  const mains = entries.filter(({ path }) => basename(path) === 'main.ts');
  const main = mains.length === 1 ? mains[0] : undefined;
  const creation = main && creationIn(main);
  const otherEntries = main === undefined ? [] : entries.filter((entry) => entry !== main);
  const ofApplication = all.filter((source) => !otherEntries.includes(source));
  const additions = missingCalls(ofApplication, creation?.variable ?? 'app');
  if (additions.length === 0) return { manually: [], edit: () => [] };

  const place = main?.path ?? (entries.map(({ path }) => path).join(' or ') || 'the file that creates the application');
  const step: Step = {
    instruction: `In ${place}, before the application listens:`,
    code: withImports(additions, additions.map(({ code }) => code).join('\n')),
    isRequired: false,
  };
  return {
    manually: [step],
    edit: () => {
      if (main === undefined || creation === undefined) return [step];
      if (!creation.servesHttp && hasInboxRoutes(all)) return [step];
      insertAfter(main, creation.statement, additions);
      return [];
    },
  };
}

function missingCalls(sources: readonly SourceText[], app: string): Addition[] {
  const additions: Addition[] = [];
  const keepsRawBody = sources.some(
    (source) =>
      mentions([source], 'enableInboxRoutes') || (mentions([source], 'NestFactory') && mentions([source], 'rawBody')),
  );
  if (!keepsRawBody && hasInboxRoutes(sources)) {
    additions.push({ code: `enableInboxRoutes(${app});`, imports: [['enableInboxRoutes', LIBRARY]] });
  }
  // An application with its own signal handler would be closed twice.
  if (!mentions(sources, 'enableShutdownHooks', 'SIGTERM')) {
    additions.push({ code: `${app}.enableShutdownHooks();`, imports: [] });
  }
  return additions;
}

/** Undefined unless the file creates one application, and keeps it in a variable of its own. */
function creationIn({ compiler, tree }: SourceText): Creation | undefined {
  const [call, ...others] = descendants(tree)
    .filter(compiler.isCallExpression)
    .filter(({ expression }) => /^NestFactory\.create\w*$/.test(expression.getText()));
  if (call === undefined || others.length > 0 || !compiler.isAwaitExpression(call.parent)) return undefined;
  const declaration = call.parent.parent;
  if (!compiler.isVariableDeclaration(declaration) || !compiler.isIdentifier(declaration.name)) return undefined;
  const statement = declaration.parent.parent;
  if (!compiler.isVariableStatement(statement)) return undefined;
  return { statement, variable: declaration.name.text, servesHttp: call.expression.getText() === 'NestFactory.create' };
}

function insertAfter(source: SourceText, statement: ts.Node, additions: readonly Addition[]): void {
  const end = source.compiler.getTrailingCommentRanges(source.before, statement.end)?.at(-1)?.end ?? statement.end;
  const indent = source.indentAt(statement.getStart());
  importFor(source, additions);
  source.insert(end, additions.map(({ code }) => `\n${indent}${code}`).join(''));
}
