import { it } from 'vitest';
import {
  LOSES_NOTHING,
  TIME_LIMIT,
  upgradeWithoutMigration,
  upgradeWithWebhookMigration,
  WITH_CURRENT_SCHEMA,
} from './scenarios.js';

it(`an application of 0.3.0 ${LOSES_NOTHING}`, TIME_LIMIT, upgradeWithWebhookMigration);

it.for(WITH_CURRENT_SCHEMA.slice(0, -1))(
  `an application of $version ${LOSES_NOTHING}`,
  TIME_LIMIT,
  upgradeWithoutMigration,
);
