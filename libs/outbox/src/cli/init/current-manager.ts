import type { Addition } from './addition.js';
import { mentions } from './already-there.js';
import type { Project } from './project.js';
import type { SourceText } from './source-text.js';

const CLS = '@nestjs-cls/transactional';
const CLS_ADAPTER = '@nestjs-cls/transactional-adapter-typeorm';

/** The `currentManager` option for a transaction library. */
export interface CurrentManagerOption extends Addition {
  readonly library: string;
  /** What the user must check first. Undefined if the option can be written as it is. */
  readonly condition?: string;
}

/** One option for each transaction library of the project. */
export function currentManagerOptions(project: Project, sources: readonly SourceText[]): CurrentManagerOption[] {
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
