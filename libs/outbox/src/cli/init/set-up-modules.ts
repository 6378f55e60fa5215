import { addToList } from './add-to-list.js';
import { type Addition, importFor, LIBRARY, withImports } from './addition.js';
import { callersOf, hasInboxRoutes, mentions } from './already-there.js';
import { type CurrentManagerOption, currentManagerOptions } from './current-manager.js';
import type { Project } from './project.js';
import { findRootModule } from './root-module.js';
import type { Setup } from './setup.js';
import type { SourceText } from './source-text.js';
import type { Sources } from './sources.js';
import { indent, type Step } from './steps.js';

const MODULES = ['InboxModule', 'OutboxModule'] as const;
type ModuleName = (typeof MODULES)[number];

/** 30 days is the inbox's default deduplication window, so every event that can be replayed is still deduplicated. */
export const RETENTION: Readonly<Record<ModuleName, string>> = {
  InboxModule: 'retention: {}',
  OutboxModule: 'retention: { deliveredForMs: 30 * 86_400_000 }',
};

const BASE_OPTIONS: Readonly<Record<ModuleName, readonly Addition[]>> = {
  InboxModule: [plain('globalEnhancers: false')],
  OutboxModule: [
    plain('destinations: {}'),
    plain('routes: []'),
    {
      code: 'listeners: { transport: new InProcessTransport() }',
      imports: [['InProcessTransport', `${LIBRARY}/in-process`]],
    },
  ],
};

interface ModuleWishes {
  readonly retention: boolean;
  /** The example's module, if it is new. */
  readonly example: Addition | undefined;
}

/** Imports the modules that are missing. The options of a module that is already imported are never edited. */
export function setUpModules(project: Project, sources: Sources, { retention, example }: ModuleWishes): Setup {
  const { rootModule, all } = sources;
  const managers = currentManagerOptions(project, all);
  const additions: Addition[] = [];
  const advice: Step[] = [];
  for (const name of MODULES) {
    const importer = importerOf(all, name);
    if (importer === undefined) {
      const certain = managers.filter(({ condition }) => condition === undefined);
      additions.push(
        moduleCall(name, [...BASE_OPTIONS[name], ...certain, ...(retention ? [plain(RETENTION[name])] : [])]),
      );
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

export function importerOf(sources: readonly SourceText[], name: ModuleName): SourceText | undefined {
  return callersOf(sources, `${name}.forRoot`, `${name}.forRootAsync`)[0];
}

function moduleCall(name: ModuleName, options: readonly Addition[]): Addition {
  const literal = options.length === 1 ? `{ ${options[0]?.code} }` : `{\n${listed(options)}\n}`;
  return {
    code: `${name}.forRoot(${literal})`,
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
    `${where}, add to the options of OutboxModule and InboxModule, so that they join the transactions of ${option.library}:`,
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
