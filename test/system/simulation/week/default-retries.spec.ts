import { describeDefaultRetries } from './default-retries.js';

describeDefaultRetries('10 an hour');
