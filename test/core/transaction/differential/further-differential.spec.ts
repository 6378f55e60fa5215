import { describe } from 'vitest';
import { MAIN_SETUPS_OF_0_3, SETUPS, TYPEORM_0_3, testSetups } from './comparisons.js';

describe(TYPEORM_0_3.name, () =>
  testSetups({ ...TYPEORM_0_3, setups: SETUPS.filter((setup) => !MAIN_SETUPS_OF_0_3.includes(setup)) }),
);
