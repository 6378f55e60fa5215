import type { InjectionToken } from '@nestjs/common';
import type { DestinationSettings, ListenerBatchOptions, ListenerForm } from '../../config/module-options.js';
import { optionalFunction } from '../../config/option-checks.js';
import { isDestinationSetting, SETTING_NAMES } from '../../config/option-names.js';
import { isObject } from '../../event/json.js';
import { ConfigurationError } from '../../support/errors.js';
import { type OptionNames, wholeNumber } from '../../support/options.js';
import type { StalePolicy } from '../inbox-message.js';

/** How the dispatcher calls a method, and the settings of its destination. */
export interface BackgroundOptions extends DestinationSettings {
  /**
   * False for an effect outside the database, such as an email. The method then holds no connection and runs at least once.
   * Default true: it runs in a transaction, and takes effect once.
   */
  readonly transaction?: boolean;
}

/** The options of a listener, and the settings of its destination. */
export interface OnOutboxEventOptions extends BackgroundOptions {
  /** What to do with a numbered event that is older than an applied one. Default: keep it for an operator. */
  readonly onStale?: StalePolicy;
  /** Calls the method with an array of events, in one transaction. */
  readonly batch?: ListenerBatchOptions;
  /** Injection token of the DataSource whose inbox and transaction the listener uses. Needed only with several inboxes. */
  readonly dataSource?: InjectionToken;
}

export const BACKGROUND_OPTION_NAMES: OptionNames<BackgroundOptions> = { ...SETTING_NAMES, transaction: 'boolean' };

const BATCH_OPTIONS: readonly string[] = ['size', 'waitMs', 'groupBy', 'isolate'];

/**
 * Applies the defaults. The destination's settings are checked by OutboxModule, which merges them with its own.
 *
 * @param where names the decorator in messages.
 * @throws ConfigurationError
 */
export function toListenerForm(where: string, options: OnOutboxEventOptions): ListenerForm {
  const reject = (problem: string): never => {
    throw new ConfigurationError(`${where}: ${problem}`);
  };
  if (!isObject(options)) reject(`the options are ${JSON.stringify(options)}. Pass an object, or omit them.`);
  const { transaction = true, batch, onStale } = options;
  if (!transaction && batch !== undefined) reject('"batch" needs a transaction. Remove it or "transaction: false".');
  const checksStale = onStale !== undefined && onStale !== 'apply';
  if (!transaction && checksStale) reject('"onStale" needs a transaction. Remove it or "transaction: false".');
  if (batch !== undefined && checksStale) reject('"onStale" cannot be combined with "batch".');
  if (batch !== undefined && options.batchSize !== undefined)
    reject('"batch.size" replaces "batchSize". Remove the latter.');

  const given = Object.entries(options).filter(([, value]) => value !== undefined);
  const settings = Object.fromEntries(given.filter(([name]) => isDestinationSetting(name)));
  return { transaction, settings, batch: batch === undefined ? undefined : resolveBatch(where, batch) };
}

function resolveBatch(where: string, batch: ListenerBatchOptions): ListenerForm['batch'] {
  const isValid: boolean = isObject(batch) && Object.keys(batch).every((name) => BATCH_OPTIONS.includes(name));
  if (!isValid) {
    throw new ConfigurationError(
      `${where}: "batch" is ${JSON.stringify(batch)}. Use the form { size: 100, waitMs: 50 }.`,
    );
  }
  const { isolate = false } = batch;
  if (typeof isolate !== 'boolean') throw new ConfigurationError(`${where}: "batch.isolate" must be true or false.`);
  if (isolate && batch.groupBy !== undefined) {
    throw new ConfigurationError(`${where}: "batch.isolate" cannot be combined with "batch.groupBy".`);
  }
  return {
    isolate,
    size: wholeNumber(`${where}: batch.size`, batch.size, 100, 1, 1000),
    waitMs: wholeNumber(`${where}: batch.waitMs`, batch.waitMs, 0, 0, 60_000),
    groupBy: optionalFunction(`${where}: batch.groupBy`, batch.groupBy),
  };
}
