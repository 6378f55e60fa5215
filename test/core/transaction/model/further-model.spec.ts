import { describe } from 'vitest';
import { installNest11, NEST_11 } from '../../../support/nest-11.js';
import { TIMEOUT_MS, testGeneratedPrograms } from './generated-programs.js';

describe('generated programs on TypeORM 0.3', { timeout: TIMEOUT_MS }, () =>
  testGeneratedPrograms(NEST_11, installNest11),
);
