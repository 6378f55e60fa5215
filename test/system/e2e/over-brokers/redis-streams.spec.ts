import { describeOverRedis } from './redis-servers.js';

describeOverRedis('redis');
