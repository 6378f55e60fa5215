import { describe } from 'vitest';
import { SETUPS, TYPEORM_0_3, testSetups } from './comparisons.js';

describe(TYPEORM_0_3.name, () =>
  testSetups({ ...TYPEORM_0_3, setups: SETUPS.filter((setup) => setup !== '@avallone-io/rls') }),
);
