import { describeNeighbors } from './guarantees.js';
import { FURTHER_WRAPPER_ROWS } from './wrappers.js';

describeNeighbors(FURTHER_WRAPPER_ROWS);
