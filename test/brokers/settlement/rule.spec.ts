import { nats, rabbitmq, redis } from '../../support/brokers.js';
import { openGolevelup, openJetStream, openRabbitmq, openRedis, openSqs } from './queues.js';
import { describeSettlementRule, type RuleSubject } from './rule.js';

// Kafka's row is in inbox-over-kafka.spec.ts, whose cluster it shares.
const SUBJECTS: readonly RuleSubject[] = [
  { name: 'RabbitMQ', mayLack: rabbitmq.mayLack, open: openRabbitmq, sizeLimit: { maxMessageSize: 2000 } },
  { name: 'golevelup', mayLack: rabbitmq.mayLack, open: openGolevelup, decorators: ['@RabbitSubscribe'] },
  { name: 'JetStream', mayLack: nats.mayLack, open: openJetStream },
  { name: 'Redis Streams', mayLack: redis.mayLack, open: openRedis },
  { name: 'SQS', mayLack: false, open: openSqs },
];

for (const subject of SUBJECTS) describeSettlementRule(subject);
