import { type Import, importsOf, isLibrarySource, publicNamesOf, type ReadFile } from './imports.js';
import * as standIns from './injected/stand-ins.js';

/** Subjects that are not the behavior of an application, by the path of the test file. */
const OTHER_SUBJECTS: readonly (readonly [reason: string, path: RegExp])[] = [
  ['packaging, architecture or test tools', /^test\/(package|compat|types|release|architecture|support)\//],
  ['benchmark or demo', /\b(bench|demo)\b/],
  [
    'simulation, fault or load run',
    /\b(simulation|model|faults|chaos|over-brokers)\/|-(load|races|differential|plans?)\.spec/,
  ],
  ['text of the manual', /^test\/docs\/(dependencies|links|readme-figures|reference|site)\./],
];

/** What the check does not provide, by the text of the test file and its helpers. */
const OTHER_NEEDS: readonly (readonly [reason: string, text: RegExp])[] = [
  ['reads files inside the library', /new URL\(\s*['`][./]*libs\/outbox\/(src|build)\//],
  ['loads a second copy of the library', /\bimport\(\s*new URL\('[./]*libs\/outbox\/dist\//],
  ['needs a downloaded server', /\binstalledServer\('/],
  ['needs a browser', /from 'playwright-core'/],
  ['installs a project of its own', /\binstallNest11\(/],
];

export interface Exclusion {
  readonly file: string;
  readonly reason: string;
  /** The internal names that it imports. */
  readonly internals?: readonly string[];
}

export interface Selection {
  readonly included: readonly string[];
  readonly excluded: readonly Exclusion[];
  /** What the included files, their helpers and the global setup import from the library's sources. */
  readonly sourceImports: readonly Import[];
  readonly publicNames: ReadonlyMap<string, string>;
}

interface Module {
  readonly file: string;
  readonly text: string;
  readonly imports: readonly Import[];
}

/**
 * Selects the application-level tests: files that import only public values of the library, by whichever path.
 * Their helpers may also import the internals that have a stand-in. Types do not count.
 */
export function selectTests(specs: readonly string[], read: ReadFile): Selection {
  const publicNames = publicNamesOf(read);
  const withHelpers = moduleReader(read);
  const excluded = specs.flatMap((file) => exclusionOf(file, withHelpers(file), publicNames) ?? []);
  const included = specs.filter((spec) => !excluded.some(({ file }) => file === spec));
  const sourceImports = [...included, 'test/support/global-setup.ts'].flatMap(withHelpers).flatMap(sourceImportsOf);
  return { included, excluded, sourceImports, publicNames };
}

function exclusionOf(
  file: string,
  modules: readonly Module[],
  publicNames: ReadonlyMap<string, string>,
): Exclusion | undefined {
  const subject = OTHER_SUBJECTS.find(([, path]) => path.test(file));
  if (subject !== undefined) return { file, reason: subject[0] };

  const internals = modules.flatMap((module) =>
    sourceImportsOf(module)
      .flatMap(({ names }) => names)
      .filter((name) => !publicNames.has(name) && (module.file === file || !(name in standIns))),
  );
  if (internals.length > 0) return { file, reason: 'imports internals', internals: [...new Set(internals)] };

  const need = OTHER_NEEDS.find(([, pattern]) => modules.some(({ text }) => pattern.test(text)));
  return need && { file, reason: need[0] };
}

function sourceImportsOf({ imports }: Module): Import[] {
  return imports.filter(({ path }) => isLibrarySource(path));
}

/** Returns a function that lists a file with all that it imports outside the library. Each file is parsed once. */
function moduleReader(read: ReadFile): (entry: string) => Module[] {
  const parsed = new Map<string, Module>();
  const parse = (file: string): Module => {
    const text = read(file.replace(/\.js$/, '.ts')) ?? read(file) ?? '';
    return { file, text, imports: importsOf(file, text) };
  };
  return (entry) => {
    const files = new Set([entry]);
    const modules: Module[] = [];
    for (const file of files) {
      const module = parsed.get(file) ?? parse(file);
      parsed.set(file, module);
      modules.push(module);
      for (const { path } of module.imports) if (!isLibrarySource(path)) files.add(path);
    }
    return modules;
  };
}
