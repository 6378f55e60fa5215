import { describeBehindPgBouncer, describeFullPool, MAIN_POOL_NEIGHBORS } from './pool-scenarios.js';
import { POOL_NEIGHBORS } from './pools.js';

const neighbors = POOL_NEIGHBORS.filter((neighbor) => !MAIN_POOL_NEIGHBORS.includes(neighbor));

describeFullPool(neighbors);
describeBehindPgBouncer(neighbors);
