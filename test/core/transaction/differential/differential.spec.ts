import { describe } from 'vitest';
import { MAIN_SETUPS_OF_0_3, SETUPS, TYPEORM_0_3, TYPEORM_1, testSetups } from './comparisons.js';

// @avallone-io/rls needs TypeORM 0.3.
describe.each([
  { ...TYPEORM_1, setups: SETUPS.filter((setup) => setup !== '@avallone-io/rls') },
  { ...TYPEORM_0_3, setups: MAIN_SETUPS_OF_0_3 },
])('$name', testSetups);
