import { it } from 'vitest';
import { LOSES_NOTHING, TIME_LIMIT, upgradeWithoutMigration, WITH_CURRENT_SCHEMA } from './scenarios.js';

it.for(WITH_CURRENT_SCHEMA.slice(-1))(
  `an application of $version ${LOSES_NOTHING}`,
  TIME_LIMIT,
  upgradeWithoutMigration,
);
