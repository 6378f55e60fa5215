import { describeDefaultRetries } from './default-retries.js';

describeDefaultRetries('1 a day', '100 a second');
