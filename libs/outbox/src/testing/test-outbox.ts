import type { INestApplicationContext, InjectionToken } from '@nestjs/common';
import { DataSource } from 'typeorm';
import { outboxToken } from '../core/config/tokens.js';
import { DataSourceClient } from '../core/database/data-source-client.js';
import { OUTBOX_NAMES, type OutboxNames } from '../core/database/table-names.js';
import { OutboxDispatcher } from '../core/dispatch/outbox-dispatcher.js';
import { OutboxService } from '../core/emit/outbox.service.js';
import { ConfigurationError } from '../core/support/errors/startup-errors.js';
import { PostgresTestStore } from './store/postgres-test-store.js';

/** Selects one of the application's outboxes. */
export interface OutboxChoice {
  /** Injection token of the DataSource, from `getDataSourceToken(name)`. Default: the unnamed DataSource. */
  readonly dataSource?: InjectionToken<DataSource>;
}

/** An outbox of an application under test. */
export interface TestOutbox {
  readonly dataSource: DataSource;
  readonly service: OutboxService;
  readonly dispatcher: OutboxDispatcher;
  readonly store: PostgresTestStore;
}

/** @throws ConfigurationError when the application has no outbox in that DataSource. */
export function outboxOf(app: INestApplicationContext, choice: OutboxChoice): TestOutbox {
  const token = choice.dataSource ?? DataSource;
  const find = <T>(wanted: InjectionToken<T>): T => app.get(wanted, { strict: false });
  let names: OutboxNames;
  try {
    names = find(outboxToken<OutboxNames>(OUTBOX_NAMES, token));
  } catch (error) {
    throw new ConfigurationError(
      'the application has no OutboxModule for that DataSource. Pass the application or TestingModule that imports it, and the token of its DataSource.',
      { cause: error },
    );
  }
  const dataSource = find(token);
  return {
    dataSource,
    service: find(outboxToken(OutboxService, token)),
    dispatcher: find(outboxToken(OutboxDispatcher, token)),
    store: new PostgresTestStore(new DataSourceClient(dataSource), names),
  };
}
