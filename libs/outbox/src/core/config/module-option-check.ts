import type { ConfigurableModuleAsyncOptions } from '@nestjs/common';
import type { OptionNames } from '../support/errors/option-names.js';
import { warnAboutUnknownOptions } from '../support/errors/unknown-options.js';
import type { OutboxModuleExtras } from './module-options.js';

type AsyncOptions = ConfigurableModuleAsyncOptions<unknown> & OutboxModuleExtras;

const EXTRA_NAMES: OptionNames<OutboxModuleExtras> = { isGlobal: true, dataSource: true };

const ASYNC_NAMES: OptionNames<AsyncOptions> = {
  ...EXTRA_NAMES,
  useFactory: true,
  useClass: true,
  useExisting: true,
  inject: 'opaque',
  imports: 'opaque',
  provideInjectionTokensFrom: 'opaque',
};

/** Checks the options that a module receives: those of `forRoot()` without the extras, or the result of a factory. */
export function warnAboutModuleOptions<Options>(
  module: string,
  options: Options,
  names: NoInfer<OptionNames<Options>>,
): void {
  const misplaced = adviceFor(EXTRA_NAMES, 'Pass it directly to forRoot() or forRootAsync().');
  warnAboutUnknownOptions(module, options, names, misplaced);
}

/** Checks the argument of `forRootAsync()`. @param names the options that the factory returns. */
export function warnAboutAsyncOptions(module: string, options: object, names: object): void {
  const misplaced = adviceFor(names, 'Return it from the factory.');
  warnAboutUnknownOptions<AsyncOptions>(`${module}.forRootAsync()`, options, ASYNC_NAMES, misplaced);
}

function adviceFor(names: object, advice: string): Record<string, string> {
  return Object.fromEntries(Object.keys(names).map((name) => [name, advice]));
}
