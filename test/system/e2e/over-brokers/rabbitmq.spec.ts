import { describeOverRabbitmq } from './rabbitmq-servers.js';

describeOverRabbitmq('4');
